package io.kodama.core.store;

import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An in-memory remote message store for tests. Thread-safe. */
public final class MemoryRemoteMessageStore implements RemoteMessageStore {

  /**
   * The latest write to a position.
   *
   * @param message the message, or null if it was erased
   */
  private record Written(long number, @Nullable Message message, List<GivenReaction> reactions) {

    static Written later(Written one, Written other) {
      return other.number >= one.number ? other : one;
    }
  }

  private final Map<RoomId, NavigableMap<Long, Written>> rooms = new ConcurrentHashMap<>();
  private final Map<RoomId, NavigableMap<Long, Long>> changes = new ConcurrentHashMap<>();
  private final Map<RoomId, Long> forgotten = new ConcurrentHashMap<>();

  private void write(MessagePlace place, Written written) {
    if (forgotten.getOrDefault(place.roomId(), Long.MIN_VALUE) < written.number()) {
      room(place.roomId()).merge(place.seq(), written, Written::later);
    }
  }

  private NavigableMap<Long, Written> room(RoomId room) {
    return rooms.computeIfAbsent(room, _ -> new ConcurrentSkipListMap<>());
  }

  private static Stream<Message> messages(Collection<Written> places) {
    return places.stream().map(Written::message).filter(Objects::nonNull);
  }

  @Override
  public void put(
      long number, List<Message> messages, Map<MessagePlace, List<GivenReaction>> reactions) {
    for (Message message : messages) {
      MessagePlace place = MessagePlace.of(message);
      write(place, new Written(number, message, reactions.getOrDefault(place, List.of())));
      if (message.revision().rev() > 0) {
        changes(place.roomId()).put(message.revision().rev(), place.seq());
      }
    }
  }

  private NavigableMap<Long, Long> changes(RoomId room) {
    return changes.computeIfAbsent(room, _ -> new ConcurrentSkipListMap<>());
  }

  @Override
  public List<Changed> changes(RoomId room, long afterRev, long toRev) {
    return changes(room).subMap(afterRev, false, toRev, true).entrySet().stream()
        .map(entry -> new Changed(entry.getKey(), entry.getValue()))
        .toList();
  }

  @Override
  public Map<MessagePlace, List<GivenReaction>> reactions(Collection<MessagePlace> places) {
    Map<MessagePlace, List<GivenReaction>> found = new HashMap<>();
    for (MessagePlace place : places) {
      Written written = room(place.roomId()).get(place.seq());
      if (written != null && written.message() != null) {
        found.put(place, written.reactions());
      }
    }
    return found;
  }

  @Override
  public List<Message> run(RoomId room, long fromSeq, long toSeq) {
    return fromSeq > toSeq
        ? List.of()
        : messages(room(room).subMap(fromSeq, true, toSeq, true).values()).toList();
  }

  @Override
  public List<Message> at(Collection<MessagePlace> places) {
    return Set.copyOf(places).stream()
        .flatMap(place -> run(place.roomId(), place.seq(), place.seq()).stream())
        .toList();
  }

  @Override
  public List<Message> find(Collection<MessageKey> keys, Map<RoomId, Long> ends) {
    Set<MessageKey> wanted = new HashSet<>(keys);
    return ends.entrySet().stream()
        .flatMap(end -> run(end.getKey(), 1, end.getValue()).stream())
        .filter(message -> wanted.contains(MessageKey.of(message)))
        .toList();
  }

  @Override
  public void erase(long number, Collection<MessagePlace> places) {
    places.forEach(place -> write(place, new Written(number, null, List.of())));
  }

  @Override
  public void forget(long number, RoomId room, RoomHead end) {
    changes(room).clear();
    forgotten.merge(room, number, Math::max);
    room(room).values().removeIf(written -> written.number() <= number);
  }

  /** Returns all stored messages, including those beyond the end of their room. */
  public List<Message> all() {
    return rooms.values().stream().flatMap(room -> messages(room.values())).toList();
  }

  @Override
  public void close() {}
}
