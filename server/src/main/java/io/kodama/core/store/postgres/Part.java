package io.kodama.core.store.postgres;

import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.RoomHead;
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
public record Part(RoomId room, long after, long upTo, List<Message> messages, RoomHead head) {

  /** A request for up to {@code size} positions of a room. */
  public record Asked(RoomId room, long after, long upTo, int size, boolean isLast) {

    /** Requests the first messages after a position. */
    public static Asked first(RoomId room, long after, long upTo, int size) {
      return new Asked(room, Math.clamp(after, 0, Long.MAX_VALUE / 2), upTo, size, false);
    }

    /** Requests the last messages up to a position, excluding expired ones. */
    public static Asked last(RoomId room, long after, long upTo, int size) {
      return new Asked(room, Math.max(0, after), Math.max(0, upTo), size, true);
    }

    static Asked of(MessagePlace place) {
      return first(place.roomId(), Math.max(1, place.seq()) - 1, place.seq(), 1);
    }
  }

  /** Returns the empty range of a room that does not exist. */
  public static Part none(RoomId room) {
    return new Part(room, 0, 0, List.of(), RoomHead.START);
  }

  /** Returns whether the room had reached at least this position. */
  boolean isAt(RoomHead known) {
    return head.seq() >= known.seq() && head.rev() >= known.rev();
  }

  boolean isWhole() {
    return messages.size() >= upTo - after;
  }

  /** Returns the positions without a message. */
  List<MessagePlace> missing() {
    Set<Long> there = messages.stream().map(Message::seq).collect(Collectors.toSet());
    return LongStream.rangeClosed(after + 1, upTo)
        .filter(seq -> !there.contains(seq))
        .mapToObj(seq -> new MessagePlace(room, seq))
        .toList();
  }

  /** Returns this range with its gaps filled from the given messages. */
  Part with(Map<MessagePlace, Message> found) {
    if (isWhole()) {
      return this;
    }
    List<Message> all = new ArrayList<>(messages);
    missing().stream().map(found::get).filter(Objects::nonNull).forEach(all::add);
    all.sort(Comparator.comparingLong(Message::seq));
    return new Part(room, after, upTo, List.copyOf(all), head);
  }
}
