package io.kodama.platform.runtime;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Request and reply between processes: matches replies to requests, and applies timeouts and a
 * limit. The caller owns the transport and the message format. Thread-safe and non-blocking.
 *
 * <p>Every request completes. It fails with the sender's exception, with a {@code
 * TimeoutException}, or with an {@link IOException} from {@link #fail} and {@link #close}.
 *
 * @param <R> the type of a reply
 */
public final class RequestTracker<R> implements AutoCloseable {

  /**
   * Sends a request with the ID that its replies must carry, and returns the number of receivers.
   */
  public interface Sender {
    CompletionStage<Long> send(long id) throws IOException;
  }

  /** Replies can arrive before their number is known, so {@code missing} starts at this value. */
  private static final long UNCOUNTED = Long.MAX_VALUE;

  private record Request<R>(
      String target, Consumer<R> onReply, AtomicLong missing, CompletableFuture<Void> done) {

    void count(long change) {
      if (missing.addAndGet(change) <= 0) {
        done.complete(null);
      }
    }
  }

  /** One entry for each waiting caller, for at most its timeout. */
  private final Map<Long, Request<R>> pending = new ConcurrentHashMap<>();

  private final AtomicLong lastId = new AtomicLong();
  private final Semaphore capacity;
  private volatile boolean closed;

  /** Creates a tracker without a limit. */
  public RequestTracker() {
    this(Integer.MAX_VALUE);
  }

  /**
   * @param capacity the total size of the work that {@link #limit} admits at a time
   */
  public RequestTracker(int capacity) {
    this.capacity = new Semaphore(capacity);
  }

  /** Returns the first reply to a request, or empty if nothing received it. */
  public CompletableFuture<Optional<R>> request(String target, Duration timeout, Sender sender) {
    CompletableFuture<Optional<R>> first = new CompletableFuture<>();
    broadcast(target, timeout, sender, reply -> first.complete(Optional.of(reply)))
        .whenComplete(
            (_, failure) -> {
              if (failure == null) {
                first.complete(Optional.empty());
              } else {
                first.completeExceptionally(failure);
              }
            });
    return first;
  }

  /**
   * Sends a request, and completes when every receiver has replied.
   *
   * @param onReply runs on the thread that calls {@link #onReply}
   */
  public CompletableFuture<Void> broadcast(
      String target, Duration timeout, Sender sender, Consumer<R> onReply) {
    long id = lastId.incrementAndGet();
    CompletableFuture<Void> done = new CompletableFuture<>();
    Request<R> request = new Request<>(target, onReply, new AtomicLong(UNCOUNTED), done);
    pending.put(id, request);
    done.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((_, _) -> pending.remove(id));
    try {
      if (closed) { // read after the request was added, so that close() cannot miss it
        throw unreachable(target);
      }
      sender
          .send(id)
          .whenComplete(
              (receivers, failure) -> {
                if (failure == null) {
                  request.count(receivers - UNCOUNTED);
                } else {
                  done.completeExceptionally(failure);
                }
              });
    } catch (IOException | RuntimeException e) {
      done.completeExceptionally(e);
    }
    return done;
  }

  /** Passes a reply to its request. Ignores it if the request has ended. */
  public void onReply(long id, R reply) {
    Request<R> request = pending.get(id);
    if (request != null) {
      request.onReply().accept(reply);
      request.count(-1);
    }
  }

  /**
   * Starts work that holds a part of the capacity until it completes. If too little is free, the
   * work does not start, and the result fails with a {@link RejectedExecutionException}.
   */
  public <T> CompletableFuture<T> limit(int size, Supplier<CompletableFuture<T>> work) {
    if (!capacity.tryAcquire(size)) {
      return CompletableFuture.failedFuture(
          new RejectedExecutionException("too many messages are in progress"));
    }
    return CompletableFuture.completedFuture(work)
        .thenCompose(Supplier::get)
        .whenComplete((_, _) -> capacity.release(size));
  }

  /** Returns the targets of the pending requests. */
  public List<String> targets() {
    return pending.values().stream().map(Request::target).distinct().toList();
  }

  /** Fails the pending requests to the matching targets. */
  public void fail(Predicate<String> toTarget) {
    for (Request<R> request : pending.values()) {
      if (toTarget.test(request.target())) {
        request.done().completeExceptionally(unreachable(request.target()));
      }
    }
  }

  /** Fails all pending and later requests. Idempotent. */
  @Override
  public void close() {
    closed = true;
    fail(_ -> true);
  }

  private static IOException unreachable(String target) {
    return new IOException("cannot reach " + target);
  }
}
