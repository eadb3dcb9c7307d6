package io.kodama.feature.calls;

import io.kodama.core.ingest.IngestLog;
import io.kodama.model.RoomId;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * Posts the messages of ended calls exactly once. A call's row is deleted only after the ingest log
 * has confirmed its message, and the worker drops the duplicates that a crash or a concurrent run
 * causes. Thread-safe and blocking.
 */
record CallMessageOutbox(CallStore store, IngestLog log, InstantSource clock) {
  private static final int BATCH_SIZE = 100;

  void runOnce() {
    flush(null);
  }

  /**
   * Posts pending messages. Those that the ingest log does not confirm stay pending.
   *
   * @param room null for all rooms
   */
  void flush(@Nullable RoomId room) {
    CallMessagePoster poster = new CallMessagePoster(store.database(), log);
    for (CallStore.Ended call : store.listEnded(room, BATCH_SIZE)) {
      if (log.isReady()
          && poster.post(
              call.room(), call.starter(), call.clientId(), clock.instant(), call.summary())) {
        store.delete(call);
      }
    }
  }
}
