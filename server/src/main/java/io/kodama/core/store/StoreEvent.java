package io.kodama.core.store;

import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A change that a store publishes once to each {@link StoreListener}, in its transaction. */
public sealed interface StoreEvent {

  default void publish(Connection connection) throws SQLException {
    for (StoreListener listener : StoreListener.ALL) {
      listener.handle(connection, this);
    }
  }

  /** Runs an update of users that returns the SQL fragment {@code changed_user}. */
  static List<UserId> changedUsers(Query update) throws SQLException {
    return update.all(row -> row.getLong("changed_id")).stream()
        .filter(id -> id != 0)
        .map(UserId::new)
        .toList();
  }

  /** Accounts were created, other than those of webhooks and of the server itself. */
  record UsersAdded(Collection<UserId> users) implements StoreEvent {}

  /** The names, profile, email address or administrator role of these users changed. */
  record UsersChanged(Collection<UserId> users) implements StoreEvent {}

  /** Like {@link UsersChanged}, and the deactivation or guest status may also have changed. */
  record AccessChanged(Collection<UserId> users) implements StoreEvent {}

  /** A bot was created, or its settings were saved. */
  record BotChanged(UserId bot, boolean hasNewUrl) implements StoreEvent {}

  /** An incoming webhook was deleted, which renames its accounts. */
  record WebhookDeleted() implements StoreEvent {}

  /** Rooms were created, and their first members were added. */
  record RoomsCreated(Collection<RoomId> rooms) implements StoreEvent {}

  /** Users became members of some of these rooms without a {@link RoomEvent}. */
  record MembersAdded(Collection<RoomId> rooms, Collection<UserId> users) implements StoreEvent {}

  /** Each user joined, left or renamed the room. {@link RoomEvent} describes the components. */
  record RoomEventsAdded(
      RoomId room,
      RoomEvent.Kind kind,
      List<UserId> users,
      @Nullable UserId by,
      @Nullable String name)
      implements StoreEvent {}

  /** A room was archived or restored. */
  record RoomArchived(RoomId room, boolean archived, @Nullable UserId by) implements StoreEvent {}

  /** A channel became a group. */
  record RoomMadePrivate(RoomId room) implements StoreEvent {}

  /** A room was deleted with its webhooks. The rows of its members still exist. */
  record RoomDeleted(RoomId room, RoomType type, @Nullable UserId by) implements StoreEvent {}

  /** Tracked messages are about to be stored or changed, in this order. Their rooms are locked. */
  record MessagesChanged(List<MessageTransition> transitions) implements StoreEvent {}

  /** An import has stored all messages and members of a room. */
  record RoomImported(RoomId room) implements StoreEvent {}

  /** An erased user's messages were deleted, except for the notes that others have edited. */
  record UserMessagesDeleted(UserId user) implements StoreEvent {}

  /**
   * A room's messages up to {@code seq} have expired, and are about to be deleted. Recently edited
   * notes remain.
   */
  record MessagesExpired(RoomId room, long seq) implements StoreEvent {}
}
