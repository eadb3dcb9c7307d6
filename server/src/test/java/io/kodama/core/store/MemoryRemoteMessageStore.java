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
  private record Written(long number, @Nullable Message message, List<MemberReaction> reactions) {

    static Written later(Written one, Written other) {
      return other.number >= one.number ? other : one;
    }
  }

  private final Map<RoomId, NavigableMap<Long, Written>> rooms = new ConcurrentHashMap<>();
  private final Map<RoomId, NavigableMap<Long, Long>> changes = new ConcurrentHashMap<>();
  private final Map<RoomId, Long> forgotten = new ConcurrentHashMap<>();

  private void write(MessagePosition position, Written written) {
    if (forgotten.getOrDefault(position.roomId(), Long.MIN_VALUE) < written.number()) {
      room(position.roomId()).merge(position.seq(), written, Written::later);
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
      long number, List<Message> messages, Map<MessagePosition, List<MemberReaction>> reactions) {
    for (Message message : messages) {
      MessagePosition position = MessagePosition.of(message);
      write(position, new Written(number, message, reactions.getOrDefault(position, List.of())));
      if (message.revision().rev() > 0) {
        changes(position.roomId()).put(message.revision().rev(), position.seq());
      }
    }
  }

  private NavigableMap<Long, Long> changes(RoomId room) {
    return changes.computeIfAbsent(room, _ -> new ConcurrentSkipListMap<>());
  }

  @Override
  public List<ChangeEntry> readChanges(RoomId room, long afterRev, long toRev) {
    return changes(room).subMap(afterRev, false, toRev, true).entrySet().stream()
        .map(entry -> new ChangeEntry(entry.getKey(), entry.getValue()))
        .toList();
  }

  @Override
  public Map<MessagePosition, List<MemberReaction>> readReactions(
      Collection<MessagePosition> places) {
    Map<MessagePosition, List<MemberReaction>> found = new HashMap<>();
    for (MessagePosition position : places) {
      Written written = room(position.roomId()).get(position.seq());
      if (written != null && written.message() != null) {
        found.put(position, written.reactions());
      }
    }
    return found;
  }

  @Override
  public List<Message> readRange(RoomId room, long fromSeq, long toSeq) {
    return fromSeq > toSeq
        ? List.of()
        : messages(room(room).subMap(fromSeq, true, toSeq, true).values()).toList();
  }

  @Override
  public List<Message> readAt(Collection<MessagePosition> places) {
    return Set.copyOf(places).stream()
        .flatMap(position -> readRange(position.roomId(), position.seq(), position.seq()).stream())
        .toList();
  }

  @Override
  public List<Message> find(Collection<MessageKey> keys, Map<RoomId, Long> ends) {
    Set<MessageKey> wanted = new HashSet<>(keys);
    return ends.entrySet().stream()
        .flatMap(end -> readRange(end.getKey(), 1, end.getValue()).stream())
        .filter(message -> wanted.contains(MessageKey.of(message)))
        .toList();
  }

  @Override
  public void erase(long number, Collection<MessagePosition> places) {
    places.forEach(position -> write(position, new Written(number, null, List.of())));
  }

  @Override
  public void deleteRoom(long number, RoomId room, RoomHead end) {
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
