package io.kodama.feature.calls;

import io.kodama.core.ingest.IngestLog;
import io.kodama.model.RoomId;
import io.kodama.platform.jobs.ItemGuard;
import java.time.InstantSource;

/**
 * Posts the messages of ended calls exactly once. A call's row is deleted only after the ingest log
 * has confirmed its message, and the worker drops the duplicates that a crash or a concurrent run
 * causes. Thread-safe and blocking.
 *
 * <p>The worker rejects a confirmed message if the starter was being removed from the room at that
 * moment. The row therefore stays for a minute, and the message is posted again if the starter has
 * left.
 */
record CallMessageOutbox(CallStore store, IngestLog log, InstantSource clock) {
  private static final int BATCH_SIZE = 100;

  void runOnce(ItemGuard guard) {
    guard.forEach(store.listEnded(null, BATCH_SIZE), call -> "room " + call.room(), this::advance);
  }

  /** Posts a room's pending messages. Those that the ingest log does not confirm stay pending. */
  void flush(RoomId room) {
    store.listEnded(room, BATCH_SIZE).forEach(this::advance);
  }

  private void advance(CallStore.Ended call) {
    if (!call.posted()) {
      if (post(call)) {
        store.markPosted(call);
      }
    } else if (!call.starterLeft() || post(call)) {
      store.delete(call);
    }
  }

  private boolean post(CallStore.Ended call) {
    return log.isReady()
        && new CallMessagePoster(store.database(), log)
            .post(call.room(), call.starter(), call.clientId(), clock.instant(), call.summary());
  }
}
