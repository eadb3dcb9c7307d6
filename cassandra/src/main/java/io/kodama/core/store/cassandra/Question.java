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
final class Question {

  private final Statement<?> statement;
  private CompletableFuture<List<Row>> answer = new CompletableFuture<>();

  Question(Statement<?> statement) {
    this.statement = statement;
  }

  /**
   * Starts an attempt.
   *
   * @param answered runs when the attempt succeeds or fails
   */
  void ask(CqlSession session, Runnable answered) {
    answer = begin(session).thenCompose(page -> withRest(page, new ArrayList<>()));
    answer.whenComplete((_, _) -> answered.run());
  }

  private CompletableFuture<AsyncResultSet> begin(CqlSession session) {
    try {
      return session.executeAsync(statement).toCompletableFuture();
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private static CompletionStage<List<Row>> withRest(AsyncResultSet page, List<Row> before) {
    page.currentPage().forEach(before::add);
    return page.hasMorePages()
        ? page.fetchNextPage().thenCompose(next -> withRest(next, before))
        : CompletableFuture.completedFuture(before);
  }

  /**
   * Waits for the attempt and returns its failure, or null on success. The driver's timeout bounds
   * the wait.
   */
  @Nullable Throwable failure() throws InterruptedException {
    try {
      answer.get();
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
    return answer.join();
  }
}
