package io.kodama.core.store.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A statement and the result of its latest attempt. One thread starts attempts; any thread may
 * complete them.
 */
final class PendingQuery {

  private final Statement<?> statement;
  private CompletableFuture<List<Row>> result = new CompletableFuture<>();

  PendingQuery(Statement<?> statement) {
    this.statement = statement;
  }

  /**
   * Starts an attempt.
   *
   * @param onComplete runs when the attempt succeeds or fails
   */
  void execute(CqlSession session, Runnable onComplete) {
    result = executeAsync(session).thenCompose(page -> fetchAllPages(page, new ArrayList<>()));
    result.whenComplete((_, _) -> onComplete.run());
  }

  private CompletableFuture<AsyncResultSet> executeAsync(CqlSession session) {
    try {
      return session.executeAsync(statement).toCompletableFuture();
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private static CompletionStage<List<Row>> fetchAllPages(AsyncResultSet page, List<Row> rows) {
    page.currentPage().forEach(rows::add);
    return page.hasMorePages()
        ? page.fetchNextPage().thenCompose(next -> fetchAllPages(next, rows))
        : CompletableFuture.completedFuture(rows);
  }

  /**
   * Waits for the attempt and returns its failure, or null on success. The driver's timeout bounds
   * the wait.
   */
  @Nullable Throwable awaitFailure() throws InterruptedException {
    try {
      result.get();
      return null;
    } catch (ExecutionException e) {
      Throwable cause = e.getCause();
      return cause instanceof CompletionException && cause.getCause() != null
          ? cause.getCause()
          : cause;
    }
  }

  /** Returns the rows of a successful attempt. */
  List<Row> rows() {
    return result.join();
  }
}
