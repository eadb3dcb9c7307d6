package io.kodama.core.intake;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The messages of one author on their way to the log. One that the store has to be asked about
 * holds up those behind it, so that none overtakes another. Unbounded: the author's entrance stops
 * reading when too much has no answer. On the author's thread only.
 */
public final class Line {

  private final Executor thread;
  private @Nullable Deque<Supplier<CompletionStage<?>>> waiting;
  private boolean busy;

  /**
   * @param thread runs what it is given on the thread that submits the author's messages, in order
   */
  public Line(Executor thread) {
    this.thread = thread;
  }

  Executor thread() {
    return thread;
  }

  /** Whether a message may go at once. */
  boolean isFree() {
    return !busy;
  }

  /** Takes a step once those before it are done. */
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
