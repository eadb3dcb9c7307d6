package io.kodama.core.room;

import io.kodama.core.room.UnreadCounts.Gap;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.MessageSize;
import io.kodama.core.store.RoomStore.RoomVersion;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.Rows;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.db.ReadCache;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the newest message of each room's main timeline. It is the same for all members, so it is
 * cached by the room's version. The same statement reads what {@link UnreadCounts} lacks.
 * Thread-safe.
 */
final class LastMessages {

  private static final Sql FIND_LAST_MESSAGES = Sql.of("find_last_messages");
  private static final Sql HAS_VERSION = Sql.of("has_version");

  /** Cached messages are outside the {@link ReadBudget}, so a page of them must be small. */
  private static final int MAX_CACHED_BYTES = 2 * 1024;

  /** The cache's key and node, and the objects of a message. */
  private static final int OVERHEAD_BYTES = 300;

  private record Entry(RoomVersion version, Message message) {}

  /**
   * @param message null if it is in the external store
   */
  private record Row(MessagePosition position, @Nullable Message message) {}

  private final ReadCache<RoomId, Entry> cache =
      new ReadCache<>(
          HeapShare.LAST_MESSAGE_CACHE, entry -> OVERHEAD_BYTES + MessageSize.of(entry.message()));
  private final ChatDatabase database;

  LastMessages(ChatDatabase database) {
    this.database = database;
  }

  /**
   * Returns the last message of each room that had one at this version, in that state or a newer
   * one.
   *
   * @param rooms versions that were read during this request
   */
  Map<RoomId, Message> find(Map<RoomId, RoomVersion> rooms, UnreadCounts.Batch unread) {
    Map<RoomId, Message> found = new HashMap<>();
    Map<RoomId, RoomVersion> missing = new LinkedHashMap<>();
    rooms.forEach(
        (room, version) ->
            cache
                .find(room)
                .filter(entry -> entry.version().equals(version))
                .ifPresentOrElse(
                    entry -> found.put(room, entry.message()), () -> missing.put(room, version)));
    assert found.isEmpty() || matchStore(found, rooms)
        : "stale last message in one of " + found.keySet();
    for (Message message : load(missing, unread)) {
      found.put(message.roomId(), message);
      RoomVersion version = versionOf(message, rooms);
      // A failover can undo a newer change, and a promoted standby keeps its start time.
      if (message.revision().rev() <= version.lastRev()
          && MessageSize.of(message) <= MAX_CACHED_BYTES) {
        cache.put(message.roomId(), new Entry(version, message));
      }
    }
    return found;
  }

  private List<Message> load(Map<RoomId, RoomVersion> rooms, UnreadCounts.@Nullable Batch unread) {
    Map<RoomId, Gap> gaps = unread == null ? Map.of() : unread.gaps();
    Set<RoomId> used = new LinkedHashSet<>(gaps.keySet());
    rooms.forEach(
        (room, version) -> {
          if (version.lastSeq() > 0) {
            used.add(room);
          }
        });
    if (used.isEmpty()) {
      return List.of();
    }
    List<Row> rows =
        database
            .read(FIND_LAST_MESSAGES)
            .setLongs("room_ids", used, RoomId::value)
            .setLongs("seqs", used, column(rooms, RoomVersion::lastSeq))
            .setLongs("authors_after", used, column(gaps, Gap::authorsAfter))
            .setLongs("skipped_after", used, column(gaps, Gap::skippedAfter))
            .setLongs("last_seqs", used, column(gaps, gap -> gap.version().lastSeq()))
            .setTimes("own_until", used, column(gaps, Gap::ownUnreadUntil))
            .set("limit", used.size())
            .all(row -> readRow(row, unread));
    List<Message> messages = new ArrayList<>();
    List<MessagePosition> remote = new ArrayList<>();
    for (Row row : rows) {
      if (row.message() != null) {
        messages.add(row.message());
      } else if (row.position().seq() > 0) {
        remote.add(row.position());
      }
    }
    if (!remote.isEmpty()) {
      messages.addAll(database.messages().readAt(remote, MessageFields.CLIENT).values());
    }
    return messages;
  }

  private static <V, T> Function<RoomId, @Nullable T> column(
      Map<RoomId, V> values, Function<V, @Nullable T> field) {
    return room -> {
      V value = values.get(room);
      return value == null ? null : field.apply(value);
    };
  }

  private static Row readRow(ResultSet row, UnreadCounts.@Nullable Batch unread)
      throws SQLException {
    RoomId room = new RoomId(row.getLong("room_id"));
    if (unread != null && unread.gaps().containsKey(room)) {
      unread.fill(room, row);
    }
    return new Row(
        new MessagePosition(room, row.getLong("message_seq")),
        SqlValues.longOrNull(row, "message_id") == null ? null : Rows.messageWithDetails(row));
  }

  /** The shadow read, which detects writers that do not change the version. */
  private boolean matchStore(Map<RoomId, Message> cached, Map<RoomId, RoomVersion> rooms) {
    Map<RoomId, RoomVersion> hits = new HashMap<>(rooms);
    hits.keySet().retainAll(cached.keySet());
    return ReadCache.shadowRead(
        () ->
            load(hits, null).stream()
                .filter(stored -> !stored.equals(cached.get(stored.roomId())))
                .noneMatch(stored -> hasVersion(stored.roomId(), versionOf(stored, rooms))));
  }

  private boolean hasVersion(RoomId room, RoomVersion version) {
    return database
        .query(HAS_VERSION)
        .set("room_id", room)
        .set("last_rev", version.lastRev())
        .set("expired_seq", version.expiredSeq())
        .exists();
  }

  private static RoomVersion versionOf(Message message, Map<RoomId, RoomVersion> rooms) {
    return Objects.requireNonNull(rooms.get(message.roomId()));
  }
}
