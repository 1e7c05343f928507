/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.tck.beans;

import io.quorate.cluster.ClusterHandler;
import io.quorate.cluster.OnLeader;
import io.quorate.cluster.OnRead;
import io.quorate.cluster.OperationContext;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Contracts and handlers with type parameters. */
public final class Shelves {
  private Shelves() {}

  /** A payload. */
  public record Book(String title) {}

  /** Another. */
  public record Jar(int grams) {}

  /** A contract of any payload. */
  public interface Shelf<T> {
    /** Answers it twice. */
    @OnRead("pair")
    List<T> pair(T item);

    /** The class that the first was decoded to. */
    @OnRead("kind")
    String kind(List<? extends T> items);

    /** Answers it. */
    @OnLeader("echo")
    CompletionStage<T> echo(T item);
  }

  /** Says which, and declares a method again. */
  public interface Books extends Shelf<Book> {
    @Override
    CompletionStage<Book> echo(Book item);
  }

  /** Methods of any payload. */
  public abstract static class Base<T> implements Shelf<T> {
    @Override
    public String kind(List<? extends T> items) {
      return items.get(0).getClass().getSimpleName();
    }

    @Override
    public List<T> pair(T item) {
      return List.of(item, item);
    }

    @Override
    public CompletionStage<T> echo(T item) {
      return CompletableFuture.completedFuture(item);
    }
  }

  /** Overrides one with its own type. */
  @ClusterHandler("books")
  public static class BookShelf extends Base<Book> implements Books {
    @Override
    public CompletionStage<Book> echo(Book item) {
      return super.echo(new Book(item.title() + "!"));
    }
  }

  /** Takes every other read too. */
  @ClusterHandler("jars")
  public static class JarShelf extends Base<Jar> {
    @OnRead("*")
    String any(OperationContext context) {
      return "no " + context.operation();
    }
  }
}
