package io.kodama.feature.requests;

import io.kodama.core.store.ListedMessage;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.KeysetPagination;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds requests in the index, and reads their messages from either message store. */
record RequestListStore(ChatDatabase database) {

  static final Sql EXPIRE_ANNOUNCEMENTS = Sql.of("expire_announcements");
  private static final Sql LIST_OPEN = Sql.of("list_open_requests");
  private static final Sql LIST_IN_ROOM = Sql.of("list_room_requests");

  /** A cursor means that a list is incomplete. It cannot be continued. */
  record OpenRequests(Slice<ListedMessage> owed, Slice<ListedMessage> awaited) {}

  /** Omits archived rooms, in which no member can respond. */
  OpenRequests listOpen(UserId user, int limit) {
    Map<Boolean, List<MessagePosition>> byOwed =
        database
            .query(LIST_OPEN)
            .set("user_id", user)
            .set("limit", limit + 1)
            .groupBy(row -> row.getBoolean("is_owed"), Query.mapTo(MessagePosition.class));
    return new OpenRequests(
        read(byOwed.getOrDefault(true, List.of()), limit),
        read(byOwed.getOrDefault(false, List.of()), limit));
  }

  Slice<ListedMessage> listInRoom(
      RoomId room, boolean isFinished, @Nullable String cursor, int limit) {
    return read(
        database
            .query(LIST_IN_ROOM)
            .set("room_id", room)
            .set("is_finished", isFinished)
            .set("before", KeysetPagination.upperBound(cursor))
            .set("limit", limit + 1)
            .all(Query.mapTo(MessagePosition.class)),
        limit);
  }

  private Slice<ListedMessage> read(List<MessagePosition> positions, int limit) {
    if (positions.isEmpty()) {
      return new Slice<>(List.of(), null);
    }
    return ReadBudget.fit(
        limit,
        size -> {
          Slice<MessagePosition> page =
              KeysetPagination.slice(positions, size, MessagePosition::seq);
          Map<MessagePosition, Message> found =
              database.messages().readAt(page.items(), MessageFields.CLIENT);
          // A message can have been deleted since, or by a server of the previous release.
          return new Slice<>(
              page.items().stream()
                  .map(found::get)
                  .filter(Objects::nonNull)
                  .filter(message -> !RequestEntry.of(message).isEmpty())
                  .map(message -> new ListedMessage(message, message.seq()))
                  .toList(),
              page.nextCursor());
        });
  }
}
