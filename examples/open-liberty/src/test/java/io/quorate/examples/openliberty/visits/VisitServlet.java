/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.examples.openliberty.visits;

import io.quorate.cluster.Cluster;
import io.quorate.examples.openliberty.visits.VisitsApi.Visit;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Writes, publishes and reads on one of the server's threads, which outlive the application. */
public class VisitServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;

  @Override
  protected void doPost(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    Visit visit = new Visit(request.getReader().readLine());
    VisitsApi visits = CDI.current().select(VisitsApi.class).get();
    visits.add(visit).toCompletableFuture().join();
    CDI.current().select(Cluster.class).get().publish("visits", visit).toCompletableFuture().join();
    response.getWriter().print(visits.count());
  }
}
