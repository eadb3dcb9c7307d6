package io.kodama.feature.search;

import io.kodama.core.store.EpochChange;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.Range;
import io.kodama.core.store.changes.ChangedRooms;
import io.kodama.core.store.changes.RoomState;
import io.kodama.feature.search.index.QueryNames.Lookup;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.Revision;
import io.kodama.model.RoomId;
import io.kodama.model.SearchFolding;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.ChangeSignal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** An in-memory store in which one user reads all messages, and by default writes them. */
final class MemorySearchStore implements SearchStore {
  static final UserId ANN = new UserId(7);

  /** The text of a message on which an indexer's read fails. */
  static final String UNREADABLE = "<unreadable>";

  final Map<RoomId, TreeMap<Long, Message>> rooms = new HashMap<>();

  /** The rooms that the user is not in. */
  final Set<RoomId> hiddenRooms = new HashSet<>();

  final MemoryFileTextSource fileTexts = new MemoryFileTextSource();

  private final Map<String, UserId> users = new HashMap<>();
  private final Map<RoomId, Long> revs = new HashMap<>();
  private final ChangeSignal changes = new ChangeSignal();

  /** The number of candidates that searches have loaded. */
  int loaded;

  /** The number of new messages that indexers have read. */
  int indexed;

  void append(RoomId room, String text) {
    append(room, text, Instant.EPOCH);
  }

  void append(RoomId room, String text, Instant time) {
    append(room, ANN, text, time);
  }

  /** Appends a message of the user with a display name, who is created if necessary. */
  void appendFrom(String name, RoomId room, String text) {
    append(
        room,
        users.computeIfAbsent(name, _ -> new UserId(100L + users.size())),
        text,
        Instant.EPOCH);
  }

  private synchronized void append(RoomId room, UserId author, String text, Instant time) {
    TreeMap<Long, Message> roomMessages = rooms.computeIfAbsent(room, _ -> new TreeMap<>());
    long seq = roomMessages.isEmpty() ? 1 : roomMessages.lastKey() + 1;
    roomMessages.put(
        seq,
        new Message(
            room,
            seq,
            new MessageId(room.value() * 1000 + seq),
            author,
            UUID.randomUUID(),
            "text",
            text,
            time));
    changes.signal();
  }

  /** Appends a message, and returns its position. */
  MessagePosition append(RoomId room, String text, UnaryOperator<Message> change) {
    append(room, text);
    Message message = change.apply(room(room).lastEntry().getValue());
    room(room).put(message.seq(), message);
    return MessagePosition.of(message);
  }

  NavigableMap<Long, Message> room(RoomId room) {
    return Objects.requireNonNull(rooms.get(room));
  }

  private Message at(RoomId room, long seq) {
    return Objects.requireNonNull(room(room).get(seq));
  }

  void edit(RoomId room, long seq, String text) {
    Message message = at(room, seq).edited(text, List.of(), Instant.EPOCH);
    room(room).put(seq, message.withRev(revs.merge(room, 1L, Long::sum)));
    changes.signal();
  }

  /** Changes a message without changing its text, as a reaction does. */
  void pin(RoomId room, long seq) {
    room(room)
        .put(seq, at(room, seq).pinned(Instant.EPOCH).withRev(revs.merge(room, 1L, Long::sum)));
    changes.signal();
  }

  /** Appends a message with documents, and returns its position. */
  MessagePosition appendFiles(RoomId room, String text, long... ids) {
    List<Attachment> files =
        Arrays.stream(ids)
            .mapToObj(
                id ->
                    new Attachment(
                        new FileId(id), "scan.pdf", "application/pdf", 1, null, null, List.of()))
            .toList();
    return append(room, text, message -> message.with(files));
  }

  void delete(RoomId room, long seq) {
    Message message = at(room, seq).deleted();
    room(room).put(seq, message.withRev(revs.merge(room, 1L, Long::sum)));
    changes.signal();
  }

  @Override
  public EpochChange findEpochChange(long epoch, Collection<RoomId> ids) {
    return EpochChange.none(epoch);
  }

  @Override
  public ChangeSignal changes() {
    return changes;
  }

  @Override
  public SearchStore withPreviews() {
    return this;
  }

  @Override
  public long indexGeneration() {
    return 0;
  }

  @Override
  public void confirmRebuild(long generation, @Nullable String failure) {}

  @Override
  public synchronized ChangedRooms findChangedRooms(long cursor) {
    Map<RoomId, RoomState> heads = new HashMap<>();
    rooms.forEach(
        (room, roomMessages) ->
            heads.put(
                room,
                new RoomState(roomMessages.lastKey(), revs.getOrDefault(room, 0L), 0, false)));
    return new ChangedRooms(heads, Set.of(), true, cursor + 1);
  }

  @Override
  public synchronized List<Message> readMessages(Collection<Range> ranges) {
    List<Message> found = new ArrayList<>();
    for (Range range : ranges) {
      found.addAll(room(range.roomId()).subMap(range.after(), false, range.upTo(), true).values());
    }
    if (found.stream().anyMatch(message -> message.content().equals(UNREADABLE))) {
      throw new IllegalStateException("cannot decode a message");
    }
    indexed += found.size();
    return found;
  }

  @Override
  public List<Message> readChanges(Collection<Range> ranges) {
    List<Message> found = new ArrayList<>();
    for (Range range : ranges) {
      for (Message message : room(range.roomId()).values()) {
        Revision revision = message.revision();
        if (revision.rev() > range.after() && revision.rev() <= range.upTo()) {
          found.add(message);
        }
      }
    }
    return found;
  }

  @Override
  public List<NamedRoom> listRooms(UserId user, boolean isCompanyNamed) {
    return rooms.keySet().stream()
        .filter(room -> !hiddenRooms.contains(room))
        .map(room -> new NamedRoom(room, "room" + room))
        .toList();
  }

  @Override
  public Set<UserId> findUsersByName(UserId viewer, String name) {
    return name.equals("ann") ? Set.of(ANN) : Set.of();
  }

  @Override
  public Map<Lookup, Set<UserId>> findUsersByNameWords(UserId viewer, Set<Lookup> lookups) {
    Map<Lookup, Set<UserId>> found = new HashMap<>();
    users.forEach(
        (name, user) ->
            lookups.stream()
                .filter(
                    lookup -> List.of(SearchFolding.of(name).split(" ")).contains(lookup.text()))
                .forEach(lookup -> found.computeIfAbsent(lookup, _ -> new HashSet<>()).add(user)));
    return found;
  }

  @Override
  public FileTextSource fileTexts() {
    return fileTexts;
  }

  @Override
  public Set<MessagePosition> listPinned(Collection<RoomId> ids) {
    return Set.of();
  }

  @Override
  public Set<MessagePosition> listSaved(UserId user) {
    return Set.of();
  }

  @Override
  public List<Message> findVisible(UserId reader, List<MessagePosition> places) {
    loaded += places.size();
    return readAt(places);
  }

  @Override
  public List<Message> readAt(List<MessagePosition> places) {
    return places.stream().map(place -> at(place.roomId(), place.seq())).toList();
  }
}
