/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/** The application that {@code RedeploymentIT} deploys. It runs in the server only. */
@NullMarked
package io.quorate.examples.openliberty.visits;

import org.jspecify.annotations.NullMarked;
