package io.kodama.core.room;

import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Changes a user's read markers and mentions in many rooms, in one transaction of at most six
 * statements. Ignores rooms of which the user is not a member.
 */
public record BulkReadStore(ChatDatabase database) {
  /** The most threads that one call changes. */
  public static final int MAX_THREADS = 10_000;

  /** The most mentions that one call reports as changed. */
  public static final int MAX_MENTIONS = 20_000;

  private static final Sql LOCK_ROOMS = Sql.of("lock_thread_rooms");
  private static final Sql LOCK_MEMBERSHIPS = Sql.of("lock_memberships");
  private static final Sql MOVE_ROOM_MARKERS = Sql.of("move_room_markers");
  private static final Sql COUNT_UNREAD = Sql.of("count_unread_in_rooms");
  private static final Sql MOVE_THREAD_MARKERS = Sql.of("move_thread_markers");
  private static final Sql MARK_MENTIONS = Sql.of("mark_mentions_in_rooms");

  /**
   * @param previous the previous state of everything that changed
   * @param signals one for each room whose marker moved
   */
  public record Result(List<ReadPositions> previous, List<RoomSignal> signals) {}

  /** Moves markers forward, never past the newest message, and marks mentions as read. */
  public Result markRead(UserId user, List<ReadPositions> rooms) {
    return database.transact(
        "mark rooms as read", connection -> new Update(connection, user, true).apply(rooms));
  }

  /**
   * Moves markers back and marks mentions as unread. Other members keep seeing the furthest marker.
   */
  public Result markUnread(UserId user, List<ReadPositions> rooms) {
    return database.transact(
        "mark rooms as unread", connection -> new Update(connection, user, false).apply(rooms));
  }

  private record RoomMarker(long seq, boolean isNew) {}

  private record ThreadMarker(RoomId room, long threadSeq, long seq) {}

  private record Update(Connection connection, UserId user, boolean forward) {

    Result apply(List<ReadPositions> requested) throws SQLException {
      List<ReadPositions> withThreads =
          requested.stream().filter(ReadPositions::hasThreads).toList();
      if (!withThreads.isEmpty()) {
        query(LOCK_ROOMS, withThreads).run();
      }
      Map<RoomId, Long> markers =
          query(LOCK_MEMBERSHIPS, requested).toMap(Update::roomOf, row -> row.getLong(2));
      List<ReadPositions> rooms =
          requested.stream().filter(room -> markers.containsKey(room.roomId())).toList();
      Map<RoomId, RoomMarker> moved =
          query(MOVE_ROOM_MARKERS, rooms)
              .set("forward", forward)
              .setLongs("seqs", rooms, ReadPositions::seq)
              .toMap(Update::roomOf, row -> new RoomMarker(row.getLong(2), row.getBoolean(3)));
      Map<RoomId, List<ThreadMarker>> threads =
          moveThreads(rooms.stream().filter(ReadPositions::hasThreads).toList());
      Map<RoomId, List<Long>> mentions =
          markMentions(rooms.stream().filter(ReadPositions::hasMentions).toList());
      List<ReadPositions> previous =
          rooms.stream()
              .map(ReadPositions::roomId)
              .map(
                  room ->
                      new ReadPositions(
                          room,
                          moved.containsKey(room) ? markers.get(room) : null,
                          threads.getOrDefault(room, List.of()).stream()
                              .collect(
                                  Collectors.toMap(ThreadMarker::threadSeq, ThreadMarker::seq)),
                          mentions.getOrDefault(room, List.of()),
                          false,
                          false))
              .filter(room -> room.seq() != null || room.hasThreads() || room.hasMentions())
              .toList();
      return new Result(previous, signals(previous, moved));
    }

    private List<RoomSignal> signals(List<ReadPositions> rooms, Map<RoomId, RoomMarker> moved)
        throws SQLException {
      Map<RoomId, Long> unread =
          forward
              ? Map.of()
              : query(COUNT_UNREAD, rooms).toMap(Update::roomOf, row -> row.getLong(2));
      List<RoomSignal> signals = new ArrayList<>();
      moved.forEach(
          (room, marker) ->
              signals.add(
                  forward
                      ? RoomSignal.read(room, user, marker.seq(), marker.isNew())
                      : new RoomSignal.MarkedUnread(
                          room, user, marker.seq(), unread.getOrDefault(room, 0L))));
      return signals;
    }

    private Map<RoomId, List<ThreadMarker>> moveThreads(List<ReadPositions> rooms)
        throws SQLException {
      if (rooms.isEmpty()) {
        return Map.of();
      }
      List<ThreadMarker> named = new ArrayList<>();
      for (ReadPositions room : rooms) {
        room.threads()
            .forEach((root, seq) -> named.add(new ThreadMarker(room.roomId(), root, seq)));
      }
      return query(MOVE_THREAD_MARKERS, rooms)
          .set("forward", forward)
          .setLongs("all_seqs", rooms, room -> room.allThreads() ? room.seq() : null)
          .setLongs("thread_rooms", named, marker -> marker.room().value())
          .setLongs("thread_seqs", named, ThreadMarker::threadSeq)
          .setLongs("seqs", named, ThreadMarker::seq)
          .set("limit", MAX_THREADS)
          .groupBy(
              Update::roomOf, row -> new ThreadMarker(roomOf(row), row.getLong(2), row.getLong(3)));
    }

    private Map<RoomId, List<Long>> markMentions(List<ReadPositions> rooms) throws SQLException {
      if (rooms.isEmpty()) {
        return Map.of();
      }
      List<MessagePosition> named =
          rooms.stream()
              .flatMap(
                  room ->
                      room.mentions().stream().map(seq -> new MessagePosition(room.roomId(), seq)))
              .toList();
      return query(MARK_MENTIONS, rooms)
          .set("forward", forward)
          .setLongs("all_seqs", rooms, room -> room.allMentions() ? room.seq() : null)
          .setLongs("mention_rooms", named, position -> position.roomId().value())
          .setLongs("seqs", named, MessagePosition::seq)
          .set("limit", MAX_MENTIONS)
          .groupBy(Update::roomOf, row -> row.getLong(2));
    }

    private Query query(Sql sql, List<ReadPositions> rooms) {
      return sql.on(connection)
          .set("user_id", user)
          .setLongs("room_ids", rooms, room -> room.roomId().value());
    }

    private static RoomId roomOf(ResultSet row) throws SQLException {
      return new RoomId(row.getLong(1));
    }
  }
}
