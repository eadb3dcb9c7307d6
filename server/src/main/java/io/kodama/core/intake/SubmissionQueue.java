package io.kodama.core.intake;

import io.kodama.model.RoomId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one author's messages to each room in order on their way to the log. A message that needs a
 * store query or a check by the backend delays the messages behind it, but none to another room.
 * Unbounded: the entry point stops reading when too many requests are outstanding. Confined to the
 * author's thread.
 */
public final class SubmissionQueue {

  /** The turn of one message. */
  interface Step {
    /**
     * @param isStalled whether a message ahead of this one must be sent again
     * @return completes at the end of the turn, with true if this message stalls those that wait
     */
    CompletionStage<Boolean> run(boolean isStalled);
  }

  /** The waiting steps of a room that has a running one. */
  private static final class Lane {
    final Deque<Step> waiting = new ArrayDeque<>(2);

    /** How many of the first waiting steps are stalled. */
    int stalled;
  }

  private final Executor executor;
  private @Nullable Map<RoomId, Lane> lanes;

  /**
   * @param executor runs tasks in order on the thread that submits the author's messages
   */
  public SubmissionQueue(Executor executor) {
    this.executor = executor;
  }

  Executor executor() {
    return executor;
  }

  /** Returns true if a message to the room may bypass the queue. */
  boolean isIdle(RoomId room) {
    return lanes == null || !lanes.containsKey(room);
  }

  /** Runs a step after all earlier steps of its room have completed. */
  void add(RoomId room, Step step) {
    if (lanes == null) {
      lanes = new HashMap<>(2);
    }
    Map<RoomId, Lane> all = lanes;
    Lane lane = all.get(room);
    if (lane != null) {
      lane.waiting.add(step);
      return;
    }
    lane = new Lane();
    all.put(room, lane);
    run(step, lane, () -> all.remove(room));
  }

  private void run(Step step, Lane lane, Runnable onIdle) {
    boolean isStalled = lane.stalled > 0;
    if (isStalled) {
      lane.stalled--;
    }
    step.run(isStalled)
        .whenComplete(
            (stalls, _) ->
                executor.execute(
                    () -> {
                      if (Boolean.TRUE.equals(stalls)) {
                        lane.stalled = lane.waiting.size();
                      }
                      Step next = lane.waiting.poll();
                      if (next == null) {
                        onIdle.run();
                      } else {
                        run(next, lane, onIdle);
                      }
                    }));
  }
}
