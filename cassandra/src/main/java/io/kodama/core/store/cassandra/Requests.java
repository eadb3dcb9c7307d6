package io.kodama.core.store.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.Statement;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.Backoff;
import io.kodama.platform.runtime.StartFailure;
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
public final class Requests {

  /** Limit per process: enough to keep the nodes busy without overloading them. */
  private static final int IN_FLIGHT = 256;

  private static final Duration FIRST_WAIT = Duration.ofMillis(50);
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

  private final Supplier<CqlSession> session;
  private final Duration timeout;
  private final Semaphore free = new Semaphore(IN_FLIGHT);

  /**
   * @param session supplies the session for each attempt
   */
  Requests(Supplier<CqlSession> session, Duration timeout) {
    this.session = session;
    this.timeout = timeout;
  }

  /**
   * Executes the statements and returns their rows in statement order.
   *
   * @throws StoreUnavailableException if a statement times out or is rejected
   */
  List<Row> all(List<? extends Statement<?>> statements) {
    List<Question> questions = new ArrayList<>(statements.size());
    statements.forEach(statement -> questions.add(new Question(statement)));
    long deadline = System.nanoTime() + timeout.toNanos();
    Backoff backoff = new Backoff(FIRST_WAIT, LONGEST_WAIT, RandomGenerator.getDefault());
    try {
      List<Question> open = questions;
      while (!open.isEmpty()) {
        ask(open, deadline);
        open = unanswered(open, deadline, backoff);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StoreUnavailableException("interrupted while Cassandra was asked", e);
    }
    return questions.stream().flatMap(question -> question.rows().stream()).toList();
  }

  private void ask(List<Question> questions, long deadline) throws InterruptedException {
    for (Question question : questions) {
      if (!free.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
        throw unavailable(new TimeoutException("too much waits for it"));
      }
      question.ask(session.get(), free::release);
    }
  }

  /** Waits for the attempts, backs off if any failed, and returns the queries to retry. */
  private List<Question> unanswered(List<Question> questions, long deadline, Backoff backoff)
      throws InterruptedException {
    List<Question> unanswered = new ArrayList<>();
    Throwable last = null;
    for (Question question : questions) {
      Throwable failure = question.failure();
      if (failure != null) {
        last = failure;
        unanswered.add(question);
      }
    }
    if (last != null) {
      Duration wait = backoff.next();
      if (isRefused(last) || System.nanoTime() + wait.toNanos() - deadline > 0) {
        throw unavailable(last);
      }
      Thread.sleep(wait);
    }
    return unanswered;
  }

  /**
   * Returns whether a retry would fail too, because the statement is invalid or the session is
   * closed.
   */
  private static boolean isRefused(Throwable failure) {
    return failure instanceof QueryValidationException || failure instanceof IllegalStateException;
  }

  static StoreUnavailableException unavailable(Throwable failure) {
    return new StoreUnavailableException(
        "Cassandra did not answer: " + StartFailure.root(failure), failure);
  }
}
