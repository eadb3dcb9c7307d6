package io.kodama.platform.capacity;

import io.kodama.platform.capacity.OverloadException.Reason;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Signals that the result of some work is no longer needed. The work polls it; no thread is
 * interrupted, because that would close shared files and connections. Thread-safe.
 */
public final class Cancellation {

  private static final ScopedValue<Cancellation> CURRENT = ScopedValue.newInstance();

  private final @Nullable Cancellation parent;
  private final long startNanos = System.nanoTime();
  private final long timeoutNanos;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile boolean cancelled;

  public Cancellation() {
    this(null, Long.MAX_VALUE);
  }

  private Cancellation(@Nullable Cancellation parent, long timeoutNanos) {
    this.parent = parent;
    this.timeoutNanos = timeoutNanos;
  }

  /** Returns the cancellation of the enclosing {@link #call}, or else the requester's. */
  public static Cancellation current() {
    return CURRENT.isBound() ? CURRENT.get() : Requester.current().cancellation();
  }

  /** Returns a cancellation that ends with this one, or after a time from now. */
  public Cancellation withTimeout(Duration timeout) {
    return new Cancellation(this, timeout.toNanos());
  }

  /** Runs work on this thread, with this as its {@link #current} cancellation. */
  public <T> T call(Supplier<T> work) {
    return ScopedValue.where(CURRENT, this).call(work::get);
  }

  public void cancel() {
    cancelled = true;
    listeners.forEach(Runnable::run);
  }

  /**
   * Runs a listener once when this or a parent is cancelled, and at once if that has happened. A
   * deadline does not run it. The listener may run on an event loop, so it must not block.
   */
  public void onCancel(Runnable listener) {
    AtomicBoolean hasRun = new AtomicBoolean();
    Runnable once =
        () -> {
          if (!hasRun.getAndSet(true)) {
            listener.run();
          }
        };
    addListener(once);
    if (wasCancelCalled()) {
      once.run();
    }
  }

  /** Returns whether the work is cancelled or past its deadline. */
  public boolean isCancelled() {
    return wasCancelCalled() || remainingNanos() <= 0;
  }

  /**
   * @throws OverloadException if the work is cancelled or past its deadline
   */
  public void throwIfCancelled() {
    if (wasCancelCalled()) {
      throw cancelledException();
    }
    if (remainingNanos() <= 0) {
      throw new OverloadException(Reason.DEADLINE, "The request took too long. Try again later.");
    }
  }

  static OverloadException cancelledException() {
    return new OverloadException(Reason.CANCELLED, "The request was cancelled. Try again later.");
  }

  long remainingNanos() {
    long own = timeoutNanos - (System.nanoTime() - startNanos);
    return parent == null ? own : Math.min(own, parent.remainingNanos());
  }

  /** The listener runs at each later {@link #cancel} of this or a parent, but not at a deadline. */
  void addListener(Runnable listener) {
    listeners.add(listener);
    if (parent != null) {
      parent.addListener(listener);
    }
  }

  void removeListener(Runnable listener) {
    listeners.remove(listener);
    if (parent != null) {
      parent.removeListener(listener);
    }
  }

  private boolean wasCancelCalled() {
    return cancelled || (parent != null && parent.wasCancelCalled());
  }
}
