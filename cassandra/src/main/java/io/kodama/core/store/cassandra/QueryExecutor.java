package io.kodama.core.store.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.Statement;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.Backoff;
import io.kodama.platform.runtime.StartupException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Executes statements concurrently and retries failures until the timeout. All statements must be
 * idempotent. Thread-safe; calls block.
 */
public final class QueryExecutor {

  /** Limit per process: enough to keep the nodes busy without overloading them. */
  private static final int MAX_IN_FLIGHT = 256;

  private static final Duration INITIAL_BACKOFF = Duration.ofMillis(50);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(1);

  private final Supplier<CqlSession> session;
  private final Duration timeout;
  private final Semaphore permits = new Semaphore(MAX_IN_FLIGHT);

  /**
   * @param session supplies the session for each attempt
   */
  QueryExecutor(Supplier<CqlSession> session, Duration timeout) {
    this.session = session;
    this.timeout = timeout;
  }

  /**
   * Executes the statements and returns their rows in statement order.
   *
   * @throws StoreUnavailableException if a statement times out or is rejected
   */
  List<Row> executeAll(List<? extends Statement<?>> statements) {
    List<PendingQuery> queries = new ArrayList<>(statements.size());
    statements.forEach(statement -> queries.add(new PendingQuery(statement)));
    long deadline = System.nanoTime() + timeout.toNanos();
    Backoff backoff = new Backoff(INITIAL_BACKOFF, MAX_BACKOFF, RandomGenerator.getDefault());
    try {
      List<PendingQuery> pending = queries;
      while (!pending.isEmpty()) {
        submit(pending, deadline);
        pending = awaitFailed(pending, deadline, backoff);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StoreUnavailableException("interrupted while waiting for Cassandra", e);
    }
    return queries.stream().flatMap(query -> query.rows().stream()).toList();
  }

  private void submit(List<PendingQuery> queries, long deadline) throws InterruptedException {
    for (PendingQuery query : queries) {
      if (!permits.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
        throw unavailable(new TimeoutException("too many pending requests"));
      }
      query.execute(session.get(), permits::release);
    }
  }

  /** Waits for the attempts, backs off if any failed, and returns the queries to retry. */
  private List<PendingQuery> awaitFailed(List<PendingQuery> queries, long deadline, Backoff backoff)
      throws InterruptedException {
    List<PendingQuery> failed = new ArrayList<>();
    Throwable lastFailure = null;
    for (PendingQuery query : queries) {
      Throwable failure = query.awaitFailure();
      if (failure != null) {
        lastFailure = failure;
        failed.add(query);
      }
    }
    if (lastFailure != null) {
      Duration wait = backoff.next();
      if (isPermanent(lastFailure) || System.nanoTime() + wait.toNanos() - deadline > 0) {
        throw unavailable(lastFailure);
      }
      Thread.sleep(wait);
    }
    return failed;
  }

  /**
   * Returns whether a retry would fail too, because the statement is invalid or the session is
   * closed.
   */
  private static boolean isPermanent(Throwable failure) {
    return failure instanceof QueryValidationException || failure instanceof IllegalStateException;
  }

  static StoreUnavailableException unavailable(Throwable failure) {
    return new StoreUnavailableException(
        "Cassandra is unavailable: " + StartupException.rootMessage(failure), failure);
  }
}
