package io.kodama.feature.rooms;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.room.MembershipChange;
import io.kodama.core.room.RoomSettingsChange;
import io.kodama.core.store.Actor;
import io.kodama.core.store.RoomStore.PutMemberResult;
import io.kodama.core.store.StoreEvent;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.Rows;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.attachments.StorageUsageStore.Usage;
import io.kodama.model.ApplicationFields;
import io.kodama.model.PostsFrom;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.KeysetPagination;
import io.kodama.platform.db.NameSearchKey;
import io.kodama.platform.db.Query;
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
 * rooms and group messages with equal rights are excluded from all results. Each write is one
 * transaction, unless it takes a connection.
 */
public record RoomAdminStore(ChatDatabase database) {

  private static final Sql LIST = Sql.of("list_rooms");
  private static final Sql FIND = Sql.of("find_room");
  private static final Sql LIST_OWNED = Sql.of("list_owned_rooms");
  private static final Sql LIST_OWNER_CANDIDATES = Sql.of("list_owner_candidates");
  private static final Sql HAS_ELIGIBLE_MEMBERS = Sql.of("has_eligible_members");
  private static final Sql FIND_OWNER_CANDIDATE = Sql.of("find_owner_candidate");
  private static final Sql DEMOTE_OWNER = Sql.of("demote_owner");
  private static final Sql SET_OWNER = Sql.of("set_owner");
  private static final Sql ARCHIVE = Sql.of("archive_room");
  private static final Sql SET_SLOW_MODE = Sql.of("set_slow_mode");
  private static final Sql SET_TOPIC = Sql.of("set_topic");
  private static final Sql SET_POSTS_FROM = Sql.of("set_posts_from");
  private static final Sql SET_MEMBERS_MANAGE = Sql.of("set_members_manage");

  /**
   * Lists rooms whose normalized name contains a text, or all rooms if the text is empty.
   *
   * @throws UnknownCursorException if the cursor did not come from an earlier page
   */
  public Slice<RoomDetails> search(
      String query, State state, Order order, @Nullable String cursor, int limit) {
    return switch (order) {
      case NEWEST -> listNewest(query, state, cursor, limit);
      case LARGEST -> listLargest(query, state, cursor, limit);
    };
  }

  private Slice<RoomDetails> listLargest(
      String query, State state, @Nullable String cursor, int limit) {
    String[] last = cursor == null ? new String[0] : cursor.split("-", -1);
    if (cursor != null && last.length != 2) {
      throw new UnknownCursorException();
    }
    long beforeBytes = KeysetPagination.upperBound(cursor == null ? null : last[0]) - 1;
    long previousOwner = KeysetPagination.upperBound(cursor == null ? null : last[1]);
    List<RoomDetails> rows =
        database
            .read(LIST)
            .set("largest", true)
            .set("before_bytes", beforeBytes)
            .set("before", previousOwner)
            .set("part", NameSearchKey.normalizeQuery(query))
            .set("state", state)
            .set("limit", limit + 1)
            .all(RoomAdminStore::readRoomDetails);
    if (rows.size() <= limit) {
      return new Slice<>(rows, null);
    }
    List<RoomDetails> page = List.copyOf(rows.subList(0, limit));
    RoomDetails end = page.getLast();
    return new Slice<>(page, (end.files().bytes() + 1) + "-" + end.room().roomId());
  }

  private Slice<RoomDetails> listNewest(
      String query, State state, @Nullable String cursor, int limit) {
    long previousOwner = KeysetPagination.upperBound(cursor);
    return KeysetPagination.slice(
        database
            .read(LIST)
            .set("largest", false)
            .set("before_bytes", 0L)
            .set("before", previousOwner)
            .set("part", NameSearchKey.normalizeQuery(query))
            .set("state", state)
            .set("limit", limit + 1)
            .all(RoomAdminStore::readRoomDetails),
        limit,
        details -> details.room().roomId().value());
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record OwnedRoom(RoomId roomId, @Nullable String name) {}

  /** Lists the rooms that lose their owner if these users are deactivated, newest first. */
  List<OwnedRoom> listOwned(List<UserId> owners, int limit) {
    return database
        .read(LIST_OWNED)
        .setLongs("user_ids", owners, UserId::value)
        .set("limit", limit)
        .all(Query.mapTo(OwnedRoom.class));
  }

  public Optional<RoomDetails> find(RoomId room) {
    return database.autocommit("find room", connection -> find(connection, room));
  }

  private static Optional<RoomDetails> find(Connection connection, RoomId room)
      throws SQLException {
    return FIND.on(connection).set("room_id", room).one(RoomAdminStore::readRoomDetails);
  }

  private static RoomDetails readRoomDetails(ResultSet row) throws SQLException {
    Long owner = SqlValues.longOrNull(row, "user_id");
    return new RoomDetails(
        Rows.room(row),
        SqlValues.instantOrNull(row, "last_message_at"),
        SqlValues.instantOrNull(row, "archived_at"),
        owner == null
            ? null
            : new Owner(UserStore.readUser(row, "owner_created_at"), row.getBoolean("deactivated")),
        new Usage(row.getLong("file_count"), row.getLong("file_bytes")),
        Rows.applicationFields(row));
  }

  /**
   * Returns the candidates for a room's ownership: its members whose names contain a text, admins
   * first.
   *
   * @return empty if no member could inherit the room, in which case any user can become the owner
   */
  public Optional<List<User>> listOwnerCandidates(RoomId room, String query, int limit) {
    return database.autocommit(
        "list the owner candidates of room " + room,
        connection -> {
          if (!hasMembers(connection, room)) {
            return Optional.empty();
          }
          return Optional.of(
              LIST_OWNER_CANDIDATES
                  .on(connection)
                  .set("room_id", room)
                  .set("part", NameSearchKey.normalizeQuery(query))
                  .set("limit", limit)
                  .all(UserStore::readUser));
        });
  }

  private static boolean hasMembers(Connection connection, RoomId room) throws SQLException {
    return HAS_ELIGIBLE_MEMBERS
        .on(connection)
        .set("room_id", room)
        .single(row -> row.getBoolean(1));
  }

  private record OwnerCandidate(boolean isMember, boolean isOwner, boolean isBot) {}

  /** Transfers ownership of a room. The previous owner becomes a room admin. */
  static TransferResult transferOwnership(
      Connection connection,
      MembershipChange membership,
      RoomId room,
      UserId to,
      Actor by,
      Instant now)
      throws SQLException {
    Optional<RoomDetails> found = find(connection, room);
    Optional<OwnerCandidate> candidate = findOwnerCandidate(connection, room, to);
    if (found.isEmpty()) {
      return new TransferResult.UnknownRoom();
    }
    if (found.get().room().managed()) {
      return new TransferResult.IsManaged();
    }
    if (candidate.isEmpty()) {
      return new TransferResult.UnknownUser();
    }
    if (candidate.get().isBot()) {
      return new TransferResult.IsBot();
    }
    if (candidate.get().isOwner()) {
      return new TransferResult.Unchanged();
    }
    boolean joins = !candidate.get().isMember();
    if (joins && hasMembers(connection, room)) {
      return new TransferResult.NotMember();
    }
    if (joins
        && membership.join(Objects.requireNonNullElse(by.userId(), to), now)
            == PutMemberResult.BANNED) {
      return new TransferResult.Banned();
    }
    Owner previous = found.get().owner();
    new AuditLogWriter(connection, by, now)
        .add(
            Action.ROOM_HANDED_OVER
                .on(to)
                .in(room)
                .withDetail("%s (%s)".formatted(found.get().room().name(), room))
                .changed("owner_id", previous == null ? null : previous.user().userId(), to));
    return new TransferResult.Done(to, replaceOwner(connection, room, to), joins);
  }

  private static Optional<OwnerCandidate> findOwnerCandidate(
      Connection connection, RoomId room, UserId user) throws SQLException {
    return FIND_OWNER_CANDIDATE
        .on(connection)
        .set("room_id", room)
        .set("user_id", user)
        .one(row -> new OwnerCandidate(row.getBoolean(1), row.getBoolean(2), row.getBoolean(3)));
  }

  /** Makes the user the owner and returns the previous owner. */
  private static Optional<UserId> replaceOwner(Connection connection, RoomId room, UserId user)
      throws SQLException {
    Optional<UserId> previousOwner =
        DEMOTE_OWNER.on(connection).set("room_id", room).one(row -> new UserId(row.getLong(1)));
    SET_OWNER.on(connection).set("room_id", room).set("user_id", user).update();
    return previousOwner;
  }

  /** Archives or unarchives a room. Returns whether its state changed. */
  public boolean setArchived(RoomId room, boolean archived, Actor by, Instant now) {
    return database.transact(
        "archive room " + room, connection -> setArchived(connection, room, archived, by, now));
  }

  static boolean setArchived(
      Connection connection, RoomId room, boolean archived, Actor by, Instant now)
      throws SQLException {
    Optional<String> name =
        ARCHIVE
            .on(connection)
            .set("archived", archived)
            .set("now", now)
            .set("room_id", room)
            .one(row -> row.getString(1));
    if (name.isEmpty()) {
      return false;
    }
    new StoreEvent.RoomArchived(room, archived, by.userId()).publish(connection);
    Action action = archived ? Action.ROOM_ARCHIVED : Action.ROOM_RESTORED;
    new AuditLogWriter(connection, by, now).add(action, room.toString(), name.get());
    return true;
  }

  /** Sets the interval of slow mode; 0 turns it off. Returns whether it changed. */
  public boolean setSlowMode(RoomId room, int seconds) {
    return new RoomSettingsChange(database, room)
        .apply(
            connection ->
                SET_SLOW_MODE
                    .on(connection)
                    .set("room_id", room)
                    .set("seconds", seconds)
                    .updateAny());
  }

  /** Sets the topic; an empty one removes it. Returns whether it changed. */
  public boolean setTopic(RoomId room, String topic) {
    return new RoomSettingsChange(database, room)
        .apply(
            connection ->
                SET_TOPIC.on(connection).set("room_id", room).set("topic", topic).updateAny());
  }

  /** Returns whether the room was a channel. */
  boolean makePrivate(RoomId room) {
    return new RoomSettingsChange(database, room).makePrivate();
  }

  /** Returns whether the setting changed. */
  public boolean setPostsFrom(RoomId room, PostsFrom from) {
    return new RoomSettingsChange(database, room)
        .apply(
            connection ->
                SET_POSTS_FROM
                    .on(connection)
                    .set("room_id", room)
                    .set("admins_only", from == PostsFrom.ADMINS)
                    .updateAny());
  }

  /** Returns whether the setting changed. */
  public boolean setMembersManage(RoomId room, boolean on) {
    return new RoomSettingsChange(database, room)
        .apply(
            connection ->
                SET_MEMBERS_MANAGE
                    .on(connection)
                    .set("room_id", room)
                    .set("members_manage", on)
                    .updateAny());
  }

  /** Filters rooms by state. */
  public enum State {
    ANY,
    /** Not archived. */
    LIVE,
    ARCHIVED,
    /** The room is not managed, and its owner is missing, deactivated or a guest. */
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
  public record RoomDetails(
      Room room,
      @Nullable Instant lastMessageAt,
      @Nullable Instant archivedAt,
      @Nullable Owner owner,
      Usage files,
      ApplicationFields application) {}

  public record Owner(User user, boolean deactivated) {}

  /** The result of {@link #transferOwnership}. */
  public sealed interface TransferResult {

    /**
     * Ownership was transferred.
     *
     * @param previousOwner the previous owner, if any
     * @param joined whether the new owner had to be added as a member
     */
    record Done(UserId newOwner, Optional<UserId> previousOwner, boolean joined)
        implements TransferResult {}

    record Unchanged() implements TransferResult {}

    /** The new owner must be a member, as long as one could inherit the room. */
    record NotMember() implements TransferResult {}

    /** Bots and the accounts of webhooks cannot own a room. */
    record IsBot() implements TransferResult {}

    /** The user does not exist or is deactivated. */
    record UnknownUser() implements TransferResult {}

    record Banned() implements TransferResult {}

    /** A managed room has no owner. */
    record IsManaged() implements TransferResult {}

    record UnknownRoom() implements TransferResult {}
  }
}
