package io.kodama.core.delivery.redis;

import io.kodama.core.delivery.ChangedMessage;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.model.RoomId;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;

/**
 * Adds the changed message to a revision signal, so that the publisher reads it once instead of
 * every gateway. Thread-safe and non-blocking.
 */
final class ChangeAttacher {
  /** Further signals are published without their change. */
  private static final int MAX_CONCURRENT_READS = 2;

  private final Semaphore permits = new Semaphore(MAX_CONCURRENT_READS);
  private final BiFunction<RoomId, Long, Optional<ChangedMessage>> reader;

  ChangeAttacher(BiFunction<RoomId, Long, Optional<ChangedMessage>> reader) {
    this.reader = reader;
  }

  /**
   * Completes with the original signal if the change cannot be read. Gateways then read it, and log
   * any failure.
   */
  CompletableFuture<RoomSignal> attach(RoomSignal.MessagesChanged signal) {
    if (!permits.tryAcquire()) {
      return CompletableFuture.completedFuture(signal);
    }
    return CompletableFuture.supplyAsync(() -> read(signal), Thread::startVirtualThread)
        .exceptionally(_ -> signal);
  }

  private RoomSignal read(RoomSignal.MessagesChanged signal) {
    try {
      return new RoomSignal.MessagesChanged(
          signal.roomId(), signal.rev(), reader.apply(signal.roomId(), signal.rev()).orElse(null));
    } finally {
      permits.release();
    }
  }
}
