package io.kodama.feature.slack.api;

import io.kodama.core.api.CoreStores;
import io.kodama.model.Message;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/** Converts between {@link SlackTs} and stored messages. The caller must check membership. */
public record SlackTimestamps(CoreStores stores) {
  /**
   * Returns the message with this {@code ts}, even if it is deleted. Reads up to two messages for
   * each million that the room has received since.
   */
  public Optional<Message> find(Room room, String ts) {
    return SlackTs.parse(ts)
        .flatMap(
            parsed ->
                find(room, parsed, SlackTs.offsetOf(room.roomId()))
                    .or(() -> find(room, parsed, 0)));
  }

  private Optional<Message> find(Room room, SlackTs ts, int offset) {
    long newest =
        room.lastSeq() - Math.floorMod(room.lastSeq() + offset - ts.fraction(), SlackTs.MODULUS);
    for (long seq = newest; seq > 0; seq -= SlackTs.MODULUS) {
      Optional<Message> found =
          read(room.roomId(), seq).filter(message -> of(message).equals(ts.toString()));
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /** Returns the message with this {@code ts}, or throws the error if it is unknown or deleted. */
  public Message require(Room room, String ts, String error) {
    return find(room, ts)
        .filter(message -> !message.isDeleted())
        .orElseThrow(() -> new SlackException(error));
  }

  public String of(Message message) {
    return formatter().apply(message);
  }

  /**
   * Returns {@link #of(Message)} for many messages. Use it at once, because the cutover may still
   * be unknown.
   */
  public Function<Message, String> formatter() {
    Instant cutover = new TsCutover(stores.database()).getOrChoose(TsCutover.CLUSTER_DELAY);
    return message -> SlackTs.of(message, cutover).toString();
  }

  /** Returns the {@code ts} of a message. Its time is 0 if the message is no longer stored. */
  public String of(RoomId room, long seq) {
    return read(room, seq)
        .map(this::of)
        .orElseGet(() -> new SlackTs(0, (int) (seq % SlackTs.MODULUS)).toString());
  }

  private Optional<Message> read(RoomId room, long seq) {
    return stores.messages().readRange(room, seq, seq, 1).stream().findFirst();
  }
}
