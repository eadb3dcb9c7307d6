package io.kodama.platform.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Batches the requests of many threads (flat combining): the thread that holds the lock executes
 * the requests of all waiting threads. A cost that is the same for one request as for many is thus
 * shared under load, and nothing waits when idle. Thread-safe. Each thread has one request at a
 * time, so the queue is bounded by the number of threads.
 */
public final class Combiner<Q, A> {

  /** Executes a batch of requests and returns their results in the same order. */
  public interface Answering<Q, A> {
    List<A> answer(List<Q> questions);
  }

  private static final class Part<Q, A> {

    private final Q question;

    /** Guarded by the lock, as are the following fields. */
    private boolean decided;

    private @Nullable A answer;
    private @Nullable RuntimeException failure;

    Part(Q question) {
      this.question = question;
    }
  }

  private final int most;
  private final ToIntFunction<Q> weight;
  private final Answering<Q, A> answering;
  private final ReentrantLock turn = new ReentrantLock();
  private final Queue<Part<Q, A>> waiting = new ConcurrentLinkedQueue<>();

  /**
   * @param most the maximum total weight of a batch; a heavier request runs alone
   * @param answering called by one thread at a time
   */
  public Combiner(int most, ToIntFunction<Q> weight, Answering<Q, A> answering) {
    this.most = most;
    this.weight = weight;
    this.answering = answering;
  }

  /**
   * Blocks until the request has been executed. An exception from the handler is thrown to every
   * caller in that batch.
   *
   * @throws InterruptedException while waiting for the lock; the request may still be executed
   */
  public A ask(Q question) throws InterruptedException {
    Part<Q, A> part = new Part<>(question);
    waiting.add(part);
    turn.lockInterruptibly();
    try {
      while (!part.decided) {
        decide(gather());
      }
      if (part.failure != null) {
        throw part.failure;
      }
      return Objects.requireNonNull(part.answer, "the answering ended with an error");
    } finally {
      turn.unlock();
    }
  }

  /** Returns true if a batch is being executed. */
  public boolean isBusy() {
    return turn.isLocked();
  }

  /** Returns the number of requests waiting for the next batch. */
  public int waiting() {
    return waiting.size();
  }

  /** Removes the first pending request and all following ones that fit into the batch. */
  private List<Part<Q, A>> gather() {
    List<Part<Q, A>> parts = new ArrayList<>();
    int sum = 0;
    Part<Q, A> next = waiting.peek();
    while (next != null && (parts.isEmpty() || sum + weight.applyAsInt(next.question) <= most)) {
      parts.add(waiting.remove());
      sum += weight.applyAsInt(next.question);
      next = waiting.peek();
    }
    return parts;
  }

  private void decide(List<Part<Q, A>> parts) {
    parts.forEach(part -> part.decided = true);
    try {
      List<A> answers = answering.answer(parts.stream().map(part -> part.question).toList());
      for (int i = 0; i < parts.size(); i++) {
        parts.get(i).answer = answers.get(i);
      }
    } catch (RuntimeException e) {
      parts.forEach(part -> part.failure = e);
    }
  }
}
