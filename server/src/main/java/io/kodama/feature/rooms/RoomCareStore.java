package io.kodama.feature.rooms;

import io.kodama.core.audit.AuditLog;
import io.kodama.core.audit.AuditStore.Action;
import io.kodama.core.room.MembershipChange;
import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.core.store.postgres.Rows;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.attachments.FileFigureStore.Figures;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Keyset;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.SearchKey;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.db.UnknownCursorException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Administration of channels and groups: ownership and archiving, but never message content. Direct
 * rooms are excluded from all results. Each write is one transaction.
 */
public final class RoomCareStore {

  private static final Sql LIST = Sql.of("room_care", "list_rooms");
  private static final Sql LARGEST = Sql.of("room_care", "largest_rooms");
  private static final Sql FIND = Sql.of("room_care", "find_room");
  private static final Sql SUCCESSORS = Sql.of("room_care", "successors");
  private static final Sql IS_LEFT = Sql.of("room_care", "is_left");
  private static final Sql HEIR = Sql.of("room_care", "heir");
  private static final Sql END_OWNERSHIP = Sql.of("room_care", "end_ownership");
  private static final Sql OWN = Sql.of("room_care", "own");
  private static final Sql ARCHIVE = Sql.of("room_care", "archive_room");

  private final PostgresDatabase database;

  public RoomCareStore(PostgresDatabase database) {
    this.database = database;
  }

  /**
   * Lists rooms whose normalized name contains a text, or all rooms if the text is empty.
   *
   * @throws UnknownCursorException if the cursor did not come from an earlier page
   */
  public Slice<Kept> page(
      String part, State state, Order order, @Nullable String cursor, int limit) {
    return switch (order) {
      case NEWEST -> newest(part, state, cursor, limit);
      case LARGEST -> largest(part, state, cursor, limit);
    };
  }

  private Slice<Kept> largest(String part, State state, @Nullable String cursor, int limit) {
    String[] last = cursor == null ? new String[0] : cursor.split("-", -1);
    if (cursor != null && last.length != 2) {
      throw new UnknownCursorException();
    }
    long beforeBytes = Keyset.before(cursor == null ? null : last[0]) - 1;
    long before = Keyset.before(cursor == null ? null : last[1]);
    List<Kept> rows =
        database.read(
            "list the largest rooms",
            connection -> {
              try (Query statement = LARGEST.on(connection)) {
                statement.set("before_bytes", beforeBytes);
                statement.set("before", before);
                statement.set("part", SearchKey.part(part));
                statement.set("state", SqlValues.word(state));
                statement.set("limit", limit + 1);
                return statement.all(RoomCareStore::kept);
              }
            });
    if (rows.size() <= limit) {
      return new Slice<>(rows, null);
    }
    List<Kept> page = List.copyOf(rows.subList(0, limit));
    Kept end = page.getLast();
    return new Slice<>(page, (end.files().bytes() + 1) + "-" + end.room().roomId());
  }

  private Slice<Kept> newest(String part, State state, @Nullable String cursor, int limit) {
    long before = Keyset.before(cursor);
    return Keyset.slice(
        database.read(
            "list rooms",
            connection -> {
              try (Query statement = LIST.on(connection)) {
                statement.set("before", before);
                statement.set("part", SearchKey.part(part));
                statement.set("state", SqlValues.word(state));
                statement.set("limit", limit + 1);
                return statement.all(RoomCareStore::kept);
              }
            }),
        limit,
        kept -> kept.room().roomId().value());
  }

  public Optional<Kept> find(RoomId room) {
    return database.autocommit("find room", connection -> find(connection, room));
  }

  private static Optional<Kept> find(Connection connection, RoomId room) throws SQLException {
    try (Query statement = FIND.on(connection)) {
      statement.set("room_id", room.value());
      return statement.one(RoomCareStore::kept);
    }
  }

  private static Kept kept(ResultSet row) throws SQLException {
    Long owner = SqlValues.longOrNull(row, 11);
    return new Kept(
        Rows.room(row),
        SqlValues.instantOrNull(row, 9),
        SqlValues.instantOrNull(row, 10),
        owner == null ? null : new Owner(UserStore.readUser(row, 10), row.getBoolean(16)),
        new Figures(row.getLong(17), row.getLong(18)));
  }

  /**
   * Returns the candidates for a room's ownership: its members whose names contain a text, admins
   * first.
   *
   * @return empty if the room has no members, in which case any user can become the owner
   */
  public Optional<List<User>> successors(RoomId room, String part, int limit) {
    return database.autocommit(
        "list who can own room " + room,
        connection -> {
          if (!isLeft(connection, room)) {
            return Optional.empty();
          }
          try (Query statement = SUCCESSORS.on(connection)) {
            statement.set("room_id", room.value());
            statement.set("part", SearchKey.part(part));
            statement.set("limit", limit);
            return Optional.of(statement.all(UserStore::readUser));
          }
        });
  }

  private static boolean isLeft(Connection connection, RoomId room) throws SQLException {
    try (Query statement = IS_LEFT.on(connection)) {
      statement.set("room_id", room.value());
      return statement.one(row -> row.getBoolean(1)).orElseThrow();
    }
  }

  private record Heir(boolean isMember, boolean isOwner, boolean isBot) {}

  /** Transfers ownership of a room. The previous owner becomes a room admin. */
  public HandedOver handOver(RoomId room, UserId to, Actor by, Instant now) {
    return database.transact(
        "hand over room " + room,
        connection -> {
          MembershipChange place = new MembershipChange(connection, room, to);
          Optional<Kept> found = find(connection, room);
          Optional<Heir> heir = heir(connection, room, to);
          if (found.isEmpty()) {
            return new HandedOver.UnknownRoom();
          }
          if (heir.isEmpty()) {
            return new HandedOver.UnknownUser();
          }
          if (heir.get().isBot()) {
            return new HandedOver.IsBot();
          }
          if (heir.get().isOwner()) {
            return new HandedOver.Unchanged();
          }
          boolean joins = !heir.get().isMember();
          if (joins && isLeft(connection, room)) {
            return new HandedOver.NotMember();
          }
          if (joins) {
            place.join(Objects.requireNonNullElse(by.userId(), to), now);
          }
          new AuditLog(connection, by, now)
              .add(
                  Action.ROOM_HANDED_OVER,
                  to.toString(),
                  "%s (%s)".formatted(found.get().room().name(), room));
          return new HandedOver.Done(succeed(connection, room, to), joins);
        });
  }

  private static Optional<Heir> heir(Connection connection, RoomId room, UserId user)
      throws SQLException {
    try (Query statement = HEIR.on(connection)) {
      statement.set("room_id", room.value());
      statement.set("user_id", user.value());
      return statement.one(
          row -> new Heir(row.getBoolean(1), row.getBoolean(2), row.getBoolean(3)));
    }
  }

  /** Makes the user the owner and returns the previous owner. */
  private static Optional<UserId> succeed(Connection connection, RoomId room, UserId user)
      throws SQLException {
    Optional<UserId> before;
    try (Query statement = END_OWNERSHIP.on(connection)) {
      statement.set("room_id", room.value());
      before = statement.one(row -> new UserId(row.getLong(1)));
    }
    try (Query statement = OWN.on(connection)) {
      statement.set("room_id", room.value());
      statement.set("user_id", user.value());
      statement.update();
    }
    return before;
  }

  /** Archives or unarchives a room. Returns whether its state changed. */
  public boolean archive(RoomId room, boolean archived, Actor by, Instant now) {
    return database.transact(
        "archive room " + room,
        connection -> {
          try (Query statement = ARCHIVE.on(connection)) {
            statement.set("archived", archived);
            statement.set("now", now);
            statement.set("room_id", room.value());
            Optional<String> name = statement.one(row -> row.getString(1));
            if (name.isEmpty()) {
              return false;
            }
            Action action = archived ? Action.ROOM_ARCHIVED : Action.ROOM_RESTORED;
            new AuditLog(connection, by, now).add(action, room.toString(), name.get());
            return true;
          }
        });
  }

  /** Filters rooms by state. */
  public enum State {
    ANY,
    /** Not archived. */
    LIVE,
    ARCHIVED,
    /** The room has no owner, or its owner is deactivated. */
    OWNERLESS
  }

  /** The sort order of rooms. */
  public enum Order {
    NEWEST,
    /** By storage usage, descending. */
    LARGEST
  }

  /**
   * A room as administrators see it.
   *
   * @param lastMessageAt null if there are no messages
   * @param archivedAt null if it is not archived
   * @param files its storage usage, which may be a few seconds old
   */
  public record Kept(
      Room room,
      @Nullable Instant lastMessageAt,
      @Nullable Instant archivedAt,
      @Nullable Owner owner,
      Figures files) {}

  public record Owner(User user, boolean deactivated) {}

  /** The result of {@link #handOver}. */
  public sealed interface HandedOver {

    /**
     * Ownership was transferred.
     *
     * @param before the previous owner, if any
     * @param joined whether the new owner had to be added as a member
     */
    record Done(Optional<UserId> before, boolean joined) implements HandedOver {}

    record Unchanged() implements HandedOver {}

    /** The new owner must be a member, as long as the room has any. */
    record NotMember() implements HandedOver {}

    /** Bots and the accounts of webhooks cannot own a room. */
    record IsBot() implements HandedOver {}

    /** The user does not exist or is deactivated. */
    record UnknownUser() implements HandedOver {}

    record UnknownRoom() implements HandedOver {}
  }
}
