package io.kodama.core.room;

import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.RoomStore.RoomSummary;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.Rows;
import io.kodama.model.Message;
import io.kodama.model.UserId;
import io.kodama.platform.db.NameSearchKey;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads a user's room list, most recently active room first. */
record RoomListReader(ChatDatabase database) {

  private static final Sql LIST_USER_ROOMS = Sql.of("list_user_rooms");

  /**
   * The column of the direct peer in {@link #LIST_USER_ROOMS}, after the room, the membership and
   * the newest message.
   */
  private static final int PEER_COLUMN = 10 + Rows.MESSAGE_COLUMNS + Rows.DETAIL_COLUMNS + 1;

  /**
   * A row of the room list.
   *
   * @param shownSeq the newest message in the room's main timeline; 0 for none
   */
  private record ActiveRoom(RoomSummary summary, Instant activity, long shownSeq) {

    MessagePosition lastMessagePosition() {
      return new MessagePosition(summary.room().roomId(), shownSeq);
    }

    boolean lacksMessage() {
      return summary.lastMessage() == null && shownSeq > 0;
    }

    ActiveRoom withLastMessage(Map<MessagePosition, Message> messages) {
      return lacksMessage()
          ? new ActiveRoom(
              summary.withLastMessage(messages.get(lastMessagePosition())), activity, shownSeq)
          : this;
    }
  }

  /** Adds the newest messages that are in the external store. */
  private List<ActiveRoom> withRemote(List<ActiveRoom> rooms) {
    List<MessagePosition> positions =
        rooms.stream()
            .filter(ActiveRoom::lacksMessage)
            .map(ActiveRoom::lastMessagePosition)
            .toList();
    if (positions.isEmpty()) {
      return rooms;
    }
    Map<MessagePosition, Message> messages =
        database.messages().readAt(positions, MessageFields.CLIENT);
    return rooms.stream().map(room -> room.withLastMessage(messages)).toList();
  }

  Slice<RoomSummary> listRooms(UserId user, String text, @Nullable String cursor, int limit) {
    String searchKey = NameSearchKey.normalizeQuery(text);
    RoomListCursor from = cursor == null ? RoomListCursor.START : RoomListCursor.parse(cursor);
    List<ActiveRoom> rows =
        database
            .read(LIST_USER_ROOMS)
            .set("user_id", user)
            .set("part", searchKey.isEmpty() ? null : searchKey)
            .set("before_activity", from.activity())
            .set("before_room", from.roomId())
            .set("limit", limit + 1)
            .all(RoomListReader::readActiveRoom);
    boolean hasMore = rows.size() > limit;
    List<ActiveRoom> page = withRemote(hasMore ? rows.subList(0, limit) : rows);
    ActiveRoom last = hasMore ? page.getLast() : null;
    return new Slice<>(
        page.stream().map(ActiveRoom::summary).toList(),
        last == null
            ? null
            : new RoomListCursor(last.activity().toString(), last.summary().room().roomId().value())
                .toString());
  }

  private static ActiveRoom readActiveRoom(ResultSet row) throws SQLException {
    row.getLong(12);
    boolean empty = row.wasNull();
    long peer = row.getLong(PEER_COLUMN);
    UserId directPeer = row.wasNull() ? null : new UserId(peer);
    return new ActiveRoom(
        new RoomSummary(
            Rows.room(row),
            Rows.role(row.getString(9)),
            row.getLong(10),
            readUnreadCount(row, 10, PEER_COLUMN + 1),
            empty ? null : Rows.messageWithDetails(row, 10),
            directPeer),
        SqlValues.instant(row, 11),
        row.getLong(PEER_COLUMN + 2));
  }

  /**
   * Returns the number of messages after the read marker, excluding those that do not count as
   * unread. The room's columns must come first.
   */
  private static long readUnreadCount(ResultSet row, int readSeq, int skipped) throws SQLException {
    return Math.max(0, row.getLong(5) - row.getLong(readSeq) - row.getLong(skipped));
  }
}
