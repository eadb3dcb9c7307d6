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
 * A part of a room's messages, all of them when it is whole: no {@code seq} is missing.
 *
 * @param after the place before the first
 * @param upTo the last place
 * @param messages ascending
 * @param head where the room stood
 */
public record Part(RoomId room, long after, long upTo, List<Message> messages, RoomHead head) {

  /** Which part is asked for: so many places, or fewer where there are not as many. */
  public record Asked(RoomId room, long after, long upTo, int size, boolean isLast) {

    /** The first ones after a place. */
    public static Asked first(RoomId room, long after, long upTo, int size) {
      return new Asked(room, Math.clamp(after, 0, Long.MAX_VALUE / 2), upTo, size, false);
    }

    /** The last ones up to a place, without what has expired. */
    public static Asked last(RoomId room, long after, long upTo, int size) {
      return new Asked(room, Math.max(0, after), Math.max(0, upTo), size, true);
    }

    static Asked of(MessagePlace place) {
      return first(place.roomId(), Math.max(1, place.seq()) - 1, place.seq(), 1);
    }
  }

  /** Of a room that is gone. */
  public static Part none(RoomId room) {
    return new Part(room, 0, 0, List.of(), RoomHead.START);
  }

  /** Whether the room stood there or further on. */
  boolean isAt(RoomHead known) {
    return head.seq() >= known.seq() && head.rev() >= known.rev();
  }

  boolean isWhole() {
    return messages.size() >= upTo - after;
  }

  /** Places without a message. */
  List<MessagePlace> missing() {
    Set<Long> there = messages.stream().map(Message::seq).collect(Collectors.toSet());
    return LongStream.rangeClosed(after + 1, upTo)
        .filter(seq -> !there.contains(seq))
        .mapToObj(seq -> new MessagePlace(room, seq))
        .toList();
  }

  /** The same with what was found elsewhere in places without a message. */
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
