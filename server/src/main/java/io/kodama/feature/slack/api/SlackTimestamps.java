package io.kodama.feature.slack.api;

import io.kodama.core.store.MessageStore;
import io.kodama.model.Message;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import java.util.Optional;

/** Converts between {@link SlackTs} and stored messages. The caller must check membership. */
public record SlackTimestamps(MessageStore messages) {
  /**
   * Returns the message with this {@code ts}, even if it is deleted. Reads one message for each
   * million that the room has received since.
   */
  public Optional<Message> find(Room room, String ts) {
    return SlackTs.parse(ts).flatMap(parsed -> find(room, parsed));
  }

  private Optional<Message> find(Room room, SlackTs ts) {
    long newest = room.lastSeq() - Math.floorMod(room.lastSeq() - ts.fraction(), SlackTs.MODULUS);
    for (long seq = newest; seq > 0; seq -= SlackTs.MODULUS) {
      Optional<Message> found =
          read(room.roomId(), seq).filter(message -> SlackTs.of(message).equals(ts));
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

  /** Returns the {@code ts} of a message. Its time is 0 if the message is no longer stored. */
  public String of(RoomId room, long seq) {
    return read(room, seq)
        .map(SlackTs::of)
        .orElseGet(() -> new SlackTs(0, (int) (seq % SlackTs.MODULUS)))
        .toString();
  }

  private Optional<Message> read(RoomId room, long seq) {
    return messages.readRange(room, seq, seq, 1).stream().findFirst();
  }
}
