package io.kodama.feature.slack.events;

import io.kodama.core.store.RoomEvent;
import io.kodama.core.store.StoreEvent;
import io.kodama.core.store.StoreListener;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Updates the subscriptions of Slack bots and queues their events, in the transaction of each
 * change. Also deletes the title of an agent's thread with its first message.
 */
public final class BotEventQueue implements StoreListener {

  private static final Sql SYNC_BOTS = Sql.of("sync_bots");
  private static final Sql SYNC_MEMBERS = Sql.of("sync_members");
  private static final Sql END_BACKOFF = Sql.of("end_backoff");
  private static final Sql QUEUE_USER_EVENTS = Sql.of("queue_user_events");
  private static final Sql QUEUE_RELEASED_ACCOUNTS = Sql.of("queue_released_accounts");
  private static final Sql QUEUE_NEW_CHANNELS = Sql.of("queue_new_channels");
  private static final Sql QUEUE_ROOM_CHANGE = Sql.of("queue_room_change");
  private static final Sql QUEUE_ROOM_EVENTS = Sql.of("queue_room_events");
  private static final Sql QUEUE_MESSAGE_EVENTS = Sql.of("queue_message_events");
  private static final Sql DELETE_EXPIRED_THREADS = Sql.of("delete_expired_threads");

  private static final Sql CHANGE_ACCESS = Sql.combine(SYNC_BOTS, QUEUE_USER_EVENTS);
  private static final Sql ADD_MEMBERS = Sql.combine(SYNC_MEMBERS, Sql.of("queue_first_members"));

  // A bot receives its own join. Its subscription ends before its departure is queued for the room.
  private static final Sql JOIN = Sql.combine(SYNC_MEMBERS, QUEUE_ROOM_EVENTS);
  private static final Sql LEAVE = Sql.combine(Sql.of("queue_departures"), JOIN);

  @Override
  public Optional<Sql> messageStatement() {
    return Optional.of(QUEUE_MESSAGE_EVENTS);
  }

  @Override
  public void handle(Connection connection, StoreEvent event) throws SQLException {
    switch (event) {
      case StoreEvent.UsersAdded(var users) ->
          run(QUEUE_USER_EVENTS.on(connection).set("detail", "joined"), users);
      case StoreEvent.UsersChanged(var users) ->
          run(QUEUE_USER_EVENTS.on(connection).set("detail", (String) null), users);
      case StoreEvent.AccessChanged(var users) ->
          run(CHANGE_ACCESS.on(connection).set("detail", (String) null), users);
      case StoreEvent.BotChanged(UserId bot, boolean hasNewUrl) -> {
        run(SYNC_BOTS.on(connection), List.of(bot));
        if (hasNewUrl) {
          END_BACKOFF.on(connection).set("user_id", bot).run();
        }
      }
      case StoreEvent.WebhookDeleted() -> QUEUE_RELEASED_ACCOUNTS.on(connection).run();
      case StoreEvent.RoomsCreated(var rooms) ->
          QUEUE_NEW_CHANNELS.on(connection).setLongs("room_ids", rooms, RoomId::value).run();
      case StoreEvent.MembersAdded(var rooms, var users) ->
          run(ADD_MEMBERS.on(connection).setLongs("room_ids", rooms, RoomId::value), users);
      case StoreEvent.RoomEventsAdded added -> queueRoomEvents(connection, added);
      case StoreEvent.RoomArchived(RoomId room, boolean archived, var by) ->
          queueRoomChange(connection, room, null, archived ? "archive" : "unarchive", by);
      case StoreEvent.RoomMadePrivate(RoomId room) ->
          queueRoomChange(connection, room, RoomType.CHANNEL, "private", null);
      case StoreEvent.RoomDeleted(RoomId room, RoomType type, var by) -> {
        queueRoomChange(connection, room, type, "deleted", by);
        QUEUE_RELEASED_ACCOUNTS.on(connection).run();
      }
      case StoreEvent.MessagesChanged _,
          StoreEvent.RoomImported _,
          StoreEvent.UserMessagesDeleted _ -> {}
      case StoreEvent.MessagesExpired(RoomId room, long seq) ->
          DELETE_EXPIRED_THREADS.on(connection).set("room_id", room).set("seq", seq).run();
    }
  }

  private static void queueRoomEvents(Connection connection, StoreEvent.RoomEventsAdded added)
      throws SQLException {
    if (added.kind() == RoomEvent.Kind.RENAMED) {
      queueRoomChange(connection, added.room(), null, "rename", null);
    }
    Sql statement =
        switch (added.kind()) {
          case JOINED -> JOIN;
          case LEFT -> LEAVE;
          case RENAMED -> QUEUE_ROOM_EVENTS;
        };
    UserId by = added.by();
    run(
        statement
            .on(connection)
            .setLongs("room_ids", List.of(added.room()), RoomId::value)
            .set("kind", added.kind())
            .set("detail", by == null ? added.name() : Long.toString(by.value())),
        added.users());
  }

  /** Queues a change for the bots that can list the room. A null type means the current one. */
  private static void queueRoomChange(
      Connection connection,
      RoomId room,
      @Nullable RoomType formerType,
      String change,
      @Nullable UserId by)
      throws SQLException {
    QUEUE_ROOM_CHANGE
        .on(connection)
        .set("room_id", room)
        .set("former_type", formerType == null ? null : SqlValues.toColumnValue(formerType))
        .set("change", change)
        .setOrNull("by", by == null ? null : by.value())
        .run();
  }

  private static void run(Query statement, Collection<UserId> users) throws SQLException {
    if (!users.isEmpty()) {
      statement.setLongs("user_ids", users, UserId::value).run();
    }
  }
}
