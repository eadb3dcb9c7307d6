package io.kodama.core.api;

import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.platform.runtime.RequestBatcher;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits until accepted messages are committed. An API process receives no delivery hints, so it
 * polls the store. All waiting threads share one query at a time. Thread-safe and blocking.
 */
final class CommitWaiter {
  private static final Logger LOG = LoggerFactory.getLogger(CommitWaiter.class);
  private static final int BATCH_SIZE = 500;
  private static final long MIN_PAUSE_NANOS = Duration.ofMillis(1).toNanos();
  private static final long MAX_PAUSE_NANOS = Duration.ofMillis(200).toNanos();

  private final Function<List<MessageKey>, List<Message>> findStored;
  private final LongSupplier nanoTime;
  private final RequestBatcher<MessageKey, Optional<Message>> lookups;

  CommitWaiter(Function<List<MessageKey>, List<Message>> findStored, LongSupplier nanoTime) {
    this.findStored = findStored;
    this.nanoTime = nanoTime;
    this.lookups = new RequestBatcher<>(BATCH_SIZE, _ -> 1, this::lookUp);
  }

  /**
   * Returns the message, or empty if it was not found by the deadline. A failed query is repeated.
   */
  Optional<Message> await(MessageKey key, long deadlineNanos) throws InterruptedException {
    long start = nanoTime.getAsLong();
    while (true) {
      Optional<Message> found = lookups.submit(key);
      long now = nanoTime.getAsLong();
      if (found.isPresent() || now - deadlineNanos >= 0) {
        return found;
      }
      // Polling adds at most a quarter to the wait, and backs off when commits are slow.
      Thread.sleep(
          Duration.ofNanos(Math.clamp((now - start) / 4, MIN_PAUSE_NANOS, MAX_PAUSE_NANOS)));
    }
  }

  private List<Optional<Message>> lookUp(List<MessageKey> keys) {
    Map<MessageKey, Message> stored = new HashMap<>();
    try {
      findStored.apply(keys).forEach(message -> stored.put(MessageKey.of(message), message));
    } catch (RuntimeException e) {
      LOG.debug("Cannot determine whether messages are committed: {}", e.toString());
    }
    return keys.stream().map(key -> Optional.ofNullable(stored.get(key))).toList();
  }
}
