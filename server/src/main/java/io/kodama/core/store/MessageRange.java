package io.kodama.core.store;

import io.kodama.model.Message;
import io.kodama.model.RoomId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * A range of a room's messages. It is complete if no {@code seq} is missing.
 *
 * @param after the exclusive lower bound
 * @param upTo the inclusive upper bound
 * @param messages in ascending order
 * @param head the room's latest position at the time of the read
 */
public record MessageRange(
    RoomId room, long after, long upTo, List<Message> messages, RoomHead head) {

  /** A request for up to {@code size} positions of a room. */
  public record Request(RoomId room, long after, long upTo, int size, boolean isLast) {

    /** Requests the first messages after a position. */
    public static Request first(RoomId room, long after, long upTo, int size) {
      return new Request(room, Math.clamp(after, 0, Long.MAX_VALUE / 2), upTo, size, false);
    }

    /** Requests the last messages up to a position, excluding expired ones. */
    public static Request last(RoomId room, long after, long upTo, int size) {
      return new Request(room, Math.max(0, after), Math.max(0, upTo), size, true);
    }

    Request limitedTo(int maxSize) {
      return new Request(room, after, upTo, Math.min(size, maxSize), isLast);
    }

    public static Request of(MessagePosition position) {
      return first(position.roomId(), Math.max(1, position.seq()) - 1, position.seq(), 1);
    }
  }

  /** Returns the empty range of a room that does not exist. */
  public static MessageRange empty(RoomId room) {
    return new MessageRange(room, 0, 0, List.of(), RoomHead.START);
  }

  /** Returns whether the room had reached at least this position. */
  public boolean hasReached(RoomHead known) {
    return head.seq() >= known.seq() && head.rev() >= known.rev();
  }

  public boolean isComplete() {
    return messages.size() >= upTo - after;
  }

  /** Returns the positions without a message. */
  public List<MessagePosition> missingPositions() {
    Set<Long> present = messages.stream().map(Message::seq).collect(Collectors.toSet());
    return LongStream.rangeClosed(after + 1, upTo)
        .filter(seq -> !present.contains(seq))
        .mapToObj(seq -> new MessagePosition(room, seq))
        .toList();
  }

  /** Returns this range with its gaps filled from the given messages. */
  public MessageRange fillGaps(Map<MessagePosition, Message> found) {
    if (isComplete()) {
      return this;
    }
    List<Message> all = new ArrayList<>(messages);
    missingPositions().stream().map(found::get).filter(Objects::nonNull).forEach(all::add);
    all.sort(Comparator.comparingLong(Message::seq));
    return new MessageRange(room, after, upTo, List.copyOf(all), head);
  }
}
