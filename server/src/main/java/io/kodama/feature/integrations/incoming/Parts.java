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
 * The client ids of a long text that a program sends at once and that becomes several messages.
 * When one of these is refused, the program sends all of it again: what was taken before must not
 * come twice. So the same text has the same ids within a minute, and for another one where its
 * first part is there by then.
 *
 * <p>A text that fits into one message has a new id each time: nothing of it was taken when it was
 * refused, and programs do say the same thing twice. Any thread; blocks on the store.
 */
final class Parts {

  private static final Duration SPAN = Duration.ofMinutes(1);

  private final MessageStore messages;
  private final InstantSource clock;

  Parts(MessageStore messages, InstantSource clock) {
    this.messages = messages;
    this.clock = clock;
  }

  List<UUID> clientIds(RoomId room, UserId writer, byte[] text, int count) {
    if (count == 1) {
      return List.of(UUID.randomUUID());
    }
    long span = clock.millis() / SPAN.toMillis();
    List<UUID> before = clientIds(text, span - 1, count);
    MessageKey first = new MessageKey(room, writer, before.getFirst());
    return messages.stored(List.of(first)).isEmpty() ? clientIds(text, span, count) : before;
  }

  private static List<UUID> clientIds(byte[] text, long span, int count) {
    return IntStream.range(0, count)
        .mapToObj(
            part ->
                UUID.nameUUIDFromBytes(
                    ByteBuffer.allocate(Long.BYTES + Integer.BYTES + text.length)
                        .putLong(span)
                        .putInt(part)
                        .put(text)
                        .array()))
        .toList();
  }
}
