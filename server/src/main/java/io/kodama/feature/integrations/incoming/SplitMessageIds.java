package io.kodama.feature.integrations.incoming;

import io.kodama.core.store.MessageStore;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Derives client ids for a long webhook text that is split into several messages. If one part is
 * rejected, the sender retries the whole text, and the parts already accepted must not be
 * duplicated. The same text therefore gets the same ids within a one-minute window, and also in the
 * next window if its first part is already stored.
 *
 * <p>A text that fits into one message always gets a new id, because a rejection leaves nothing
 * stored and integrations do repeat messages on purpose. Thread-safe; blocks on the store.
 */
record SplitMessageIds(MessageStore messages, InstantSource clock) {

  private static final Duration WINDOW = Duration.ofMinutes(1);

  List<UUID> clientIds(RoomId room, UserId sender, byte[] text, int count) {
    if (count == 1) {
      return List.of(UUID.randomUUID());
    }
    long window = clock.millis() / WINDOW.toMillis();
    List<UUID> before = clientIds(text, window - 1, count);
    MessageKey first = new MessageKey(room, sender, before.getFirst());
    return messages.findStoredKeys(List.of(first)).isEmpty()
        ? clientIds(text, window, count)
        : before;
  }

  private static List<UUID> clientIds(byte[] text, long window, int count) {
    return IntStream.range(0, count)
        .mapToObj(
            part ->
                UUID.nameUUIDFromBytes(
                    ByteBuffer.allocate(Long.BYTES + Integer.BYTES + text.length)
                        .putLong(window)
                        .putInt(part)
                        .put(text)
                        .array()))
        .toList();
  }
}
