package io.kodama.core.gateway.live;

import io.kodama.core.live.LiveEvent;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Passes the events and tasks of one room to one event loop, in order. Consecutive events share one
 * task until the loop runs it. Thread-safe.
 */
final class LiveInbox {

  private final LiveEventScheduler loop;
  private final LiveFanout fanout;

  /** The events of the last submitted task, if it has not started. */
  private @Nullable List<LiveEvent> openBatch;

  LiveInbox(LiveEventScheduler loop, LiveFanout fanout) {
    this.loop = loop;
    this.fanout = fanout;
  }

  LiveEventScheduler loop() {
    return loop;
  }

  LiveFanout fanout() {
    return fanout;
  }

  synchronized void add(LiveEvent event) {
    if (openBatch == null) {
      List<LiveEvent> batch = new ArrayList<>(4);
      batch.add(event);
      openBatch = batch;
      loop.execute(() -> enqueue(batch));
    } else {
      openBatch.add(event);
    }
  }

  /** Runs a task after the fanout has received all earlier events, and before any later one. */
  synchronized void execute(Runnable task) {
    openBatch = null;
    loop.execute(task);
  }

  private void enqueue(List<LiveEvent> batch) {
    synchronized (this) {
      openBatch = null; // if it is a later batch, that one only ends early
    }
    for (int i = 0; i < batch.size(); i++) {
      fanout.enqueue(batch.get(i));
    }
    loop.markPending(fanout);
  }
}
