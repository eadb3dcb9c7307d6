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
public final class RequestBatcher<Q, A> {

  /** Executes a batch of requests and returns their results in the same order. */
  public interface BatchHandler<Q, A> {
    List<A> execute(List<Q> requests);
  }

  private static final class PendingRequest<Q, A> {

    private final Q request;

    /** Guarded by the lock, as are the following fields. */
    private boolean done;

    private @Nullable A result;
    private @Nullable RuntimeException failure;

    PendingRequest(Q request) {
      this.request = request;
    }
  }

  private final int maxWeight;
  private final ToIntFunction<Q> weight;
  private final BatchHandler<Q, A> handler;
  private final ReentrantLock lock = new ReentrantLock();
  private final Queue<PendingRequest<Q, A>> pending = new ConcurrentLinkedQueue<>();

  /**
   * @param maxWeight the maximum total weight of a batch; a heavier request runs alone
   * @param handler called by one thread at a time
   */
  public RequestBatcher(int maxWeight, ToIntFunction<Q> weight, BatchHandler<Q, A> handler) {
    this.maxWeight = maxWeight;
    this.weight = weight;
    this.handler = handler;
  }

  /**
   * Blocks until the request has been executed. An exception from the handler is thrown to every
   * caller in that batch.
   *
   * @throws InterruptedException while waiting for the lock; the request may still be executed
   */
  public A submit(Q request) throws InterruptedException {
    PendingRequest<Q, A> entry = new PendingRequest<>(request);
    pending.add(entry);
    lock.lockInterruptibly();
    try {
      while (!entry.done) {
        runBatch(nextBatch());
      }
      if (entry.failure != null) {
        throw entry.failure;
      }
      return Objects.requireNonNull(entry.result, "the batch failed without a result");
    } finally {
      lock.unlock();
    }
  }

  /** Returns true if a batch is being executed. */
  public boolean isBusy() {
    return lock.isLocked();
  }

  /** Returns the number of requests waiting for the next batch. */
  public int pendingCount() {
    return pending.size();
  }

  /** Removes the first pending request and all following ones that fit into the batch. */
  private List<PendingRequest<Q, A>> nextBatch() {
    List<PendingRequest<Q, A>> batch = new ArrayList<>();
    int sum = 0;
    PendingRequest<Q, A> next = pending.peek();
    while (next != null
        && (batch.isEmpty() || sum + weight.applyAsInt(next.request) <= maxWeight)) {
      batch.add(pending.remove());
      sum += weight.applyAsInt(next.request);
      next = pending.peek();
    }
    return batch;
  }

  private void runBatch(List<PendingRequest<Q, A>> batch) {
    batch.forEach(entry -> entry.done = true);
    try {
      List<A> results = handler.execute(batch.stream().map(entry -> entry.request).toList());
      for (int i = 0; i < batch.size(); i++) {
        batch.get(i).result = results.get(i);
      }
    } catch (RuntimeException e) {
      batch.forEach(entry -> entry.failure = e);
    }
  }
}
