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
public final class Line {

  private final Executor thread;
  private @Nullable Deque<Supplier<CompletionStage<?>>> waiting;
  private boolean busy;

  /**
   * @param thread runs tasks in order on the thread that submits the author's messages
   */
  public Line(Executor thread) {
    this.thread = thread;
  }

  Executor thread() {
    return thread;
  }

  /** Returns true if a message may bypass the queue. */
  boolean isFree() {
    return !busy;
  }

  /** Runs a step after all earlier steps have completed. */
  void add(Supplier<CompletionStage<?>> step) {
    if (waiting == null) {
      waiting = new ArrayDeque<>(2);
    }
    waiting.add(step);
    proceed();
  }

  private void proceed() {
    if (busy || waiting == null || waiting.isEmpty()) {
      return;
    }
    busy = true;
    waiting
        .remove()
        .get()
        .whenComplete(
            (done, failure) ->
                thread.execute(
                    () -> {
                      busy = false;
                      proceed();
                    }));
  }
}
