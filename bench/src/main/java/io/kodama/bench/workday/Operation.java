package io.kodama.bench.workday;

import java.util.Set;

/** One action in progress. It ends when its last step does. Its creator holds the first step. */
final class Operation {

  private final Action action;
  private final long dueNanos;
  private final Measurements phase;
  private final Set<Operation> running;
  private int steps = 1;
  private boolean failed;

  /**
   * @param phase the phase in which the action was scheduled, which also gets its result
   * @param running contains this operation until it ends
   */
  Operation(Action action, long dueNanos, Measurements phase, Set<Operation> running) {
    this.action = action;
    this.dueNanos = dueNanos;
    this.phase = phase;
    this.running = running;
    running.add(this);
  }

  Action action() {
    return action;
  }

  long dueNanos() {
    return dueNanos;
  }

  Measurements phase() {
    return phase;
  }

  void beginStep() {
    steps++;
  }

  void endStep() {
    if (--steps == 0) {
      end();
    }
  }

  void fail(String reason) {
    failed = true;
    phase.recordError(reason);
  }

  /** Ends an operation that has not received all its responses. */
  void timeOut() {
    fail(action.label() + " did not complete");
    end();
  }

  private void end() {
    if (running.remove(this)) {
      phase.recordAction(action, dueNanos, failed);
    }
  }
}
