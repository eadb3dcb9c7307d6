package io.kodama.feature.requests;

import io.kodama.core.store.MessageTransition;
import io.kodama.core.store.RoomEvent;
import io.kodama.core.store.StoreEvent;
import io.kodama.core.store.StoreListener;
import io.kodama.feature.notifications.store.RequestNotice;
import io.kodama.model.Message;
import io.kodama.model.MessageRequest;
import io.kodama.model.MessageRequest.Status;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@code request_entries} equal to the messages, and marks the rows that {@link
 * RequestFollowUps} must examine. It sends nothing itself, because its transaction holds the locks
 * of rooms.
 */
public final class RequestIndexer implements StoreListener {

  static final Sql ERASE_USER = Sql.of("check_erased_user");
  private static final Sql WRITE = Sql.of("write_entries");
  private static final Sql CHECK_ROOM = Sql.of("check_imported_room");
  private static final Sql CHECK_USERS = Sql.of("check_users");
  private static final Sql SIGNAL_MESSAGES = Sql.of("signal_messages");
  private static final Sql SIGNAL_ROOM = Sql.of("signal_room");

  @Override
  public void handle(Connection connection, StoreEvent event) throws SQLException {
    switch (event) {
      case StoreEvent.MessagesChanged(var transitions) -> {
        for (MessageTransition transition : transitions) {
          write(connection, transition);
        }
        signal(connection, transitions.stream().filter(RequestIndexer::changesLists).toList());
      }
      case StoreEvent.RoomEventsAdded added when added.kind() == RoomEvent.Kind.LEFT ->
          check(connection, added.users(), added.room());
      case StoreEvent.AccessChanged(var users) -> check(connection, users, null);
      case StoreEvent.RoomImported(RoomId room) ->
          CHECK_ROOM.on(connection).set("room_id", room).update();
      case StoreEvent.RoomArchived archived ->
          SIGNAL_ROOM.on(connection).set("room_id", archived.room()).run();
      default -> {}
    }
  }

  private static void write(Connection connection, MessageTransition transition)
      throws SQLException {
    Message message = transition.after();
    List<RequestEntry> before = RequestEntry.of(transition.before());
    List<RequestEntry> after = RequestEntry.of(message);
    if (before.equals(after)) {
      return;
    }
    List<RequestEntry> changed = after.stream().filter(entry -> !before.contains(entry)).toList();
    WRITE
        .on(connection)
        .set("room_id", message.roomId())
        .set("seq", message.seq())
        .set("actor_id", transition.actor())
        .set("at", transition.at())
        .set("is_imported", transition.isImported())
        .setLongs("kept_ids", after, RequestEntry::assigneeId)
        .setLongs("assignee_ids", changed, RequestEntry::assigneeId)
        .setLongs("user_ids", changed, entry -> entry.userId().value())
        .setTexts("states", changed, entry -> SqlValues.toColumnValue(entry.state()))
        .setTimes("due_times", changed, RequestEntry::dueAt)
        .setFlags("all_day", changed, RequestEntry::isAllDay)
        .setTexts(
            "notices",
            changed,
            entry -> {
              RequestNotice notice = notice(transition, entry);
              return notice == null ? null : SqlValues.toColumnValue(notice);
            })
        .run();
  }

  /** Returns the notification that a transition causes for the user of a changed entry. */
  static @Nullable RequestNotice notice(MessageTransition transition, RequestEntry entry) {
    MessageRequest request = transition.after().extras().request();
    if (request == null || transition.isImported()) {
      return null;
    }
    Message before = transition.before();
    if (before == null) {
      return entry.state() == RequestEntry.State.OWED && !transition.after().placement().quiet()
          ? RequestNotice.SENT
          : null;
    }
    MessageRequest old = before.extras().request();
    if (entry.state() == RequestEntry.State.OWED) {
      boolean wasAssigned =
          old != null
              && old.assignee(entry.userId())
                  .filter(assignee -> assignee.status() != Status.RETURNED)
                  .isPresent();
      return wasAssigned ? null : RequestNotice.ASSIGNED;
    }
    if (old == null || old.status() == request.status()) {
      return null;
    }
    return request.isFinished()
        ? RequestNotice.FINISHED
        : request.status() == Status.RETURNED ? RequestNotice.RETURNED : null;
  }

  /** Triggers signal confirmations, and the rows that are added or removed. */
  private static boolean changesLists(MessageTransition transition) {
    Message before = transition.before();
    Message after = transition.after();
    return before != null
        && !RequestEntry.of(after).isEmpty()
        && !(Objects.equals(before.extras().request(), after.extras().request())
            && before.content().equals(after.content()));
  }

  private static void signal(Connection connection, List<MessageTransition> transitions)
      throws SQLException {
    if (!transitions.isEmpty()) {
      SIGNAL_MESSAGES
          .on(connection)
          .setLongs("room_ids", transitions, one -> one.after().roomId().value())
          .setLongs("seqs", transitions, one -> one.after().seq())
          .setLongs("actor_ids", transitions, one -> one.actor().value())
          .run();
    }
  }

  private static void check(Connection connection, Collection<UserId> users, @Nullable RoomId room)
      throws SQLException {
    if (!users.isEmpty()) {
      CHECK_USERS
          .on(connection)
          .setLongs("user_ids", users, UserId::value)
          .setOrNull("room_id", room == null ? null : room.value())
          .run();
    }
  }
}
