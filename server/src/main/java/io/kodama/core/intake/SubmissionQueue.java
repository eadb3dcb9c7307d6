package io.kodama.core.intake;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one author's messages in order on their way to the log. A message that needs a store query
 * delays the messages behind it. Unbounded: the entry point stops reading when too many requests
 * are outstanding. Confined to the author's thread.
 */
public final class SubmissionQueue {

  private final Executor executor;
  private @Nullable Deque<Supplier<CompletionStage<?>>> pending;
  private boolean busy;

  /**
   * @param executor runs tasks in order on the thread that submits the author's messages
   */
  public SubmissionQueue(Executor executor) {
    this.executor = executor;
  }

  Executor executor() {
    return executor;
  }

  /** Returns true if a message may bypass the queue. */
  boolean isIdle() {
    return !busy;
  }

  /** Runs a step after all earlier steps have completed. */
  void add(Supplier<CompletionStage<?>> step) {
    if (pending == null) {
      pending = new ArrayDeque<>(2);
    }
    pending.add(step);
    runNext();
  }

  private void runNext() {
    if (busy || pending == null || pending.isEmpty()) {
      return;
    }
    busy = true;
    pending
        .remove()
        .get()
        .whenComplete(
            (done, failure) ->
                executor.execute(
                    () -> {
                      busy = false;
                      runNext();
                    }));
  }
}
