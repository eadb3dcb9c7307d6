package io.kodama.feature.compliance;

import io.kodama.core.store.Chunk;
import io.kodama.core.store.MessageChangeStore.OwnReaction;
import io.kodama.core.store.Range;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.Rows;
import io.kodama.core.store.postgres.StoredMessages.UserReaction;
import io.kodama.model.Message;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a user's personal data for export. Results come in chunks of bounded size. The last chunk
 * has no {@link Chunk#next}. Each chunk is a separate query, so that no query runs long.
 */
public record DataExportStore(ChatDatabase database) {

  /** The cursor of the first chunk. */
  public static final long START = 0;

  static final Sql ERASE_USER = Sql.of("erase_user");

  static final Sql DELETE_OUTDATED_ROOM_NAMES = Sql.of("delete_outdated_room_names");

  private static final Sql FIND_USER_EMAIL = Sql.of("find_user_email");
  private static final Sql LIST_USER_MEMBERSHIPS = Sql.of("list_user_memberships");
  private static final Sql DESCRIBE_USER_ACTIVITY = Sql.of("describe_user_activity");
  private static final Sql LIST_USER_RESPONSES = Sql.of("list_user_responses");
  private static final Sql LIST_USER_CALLS = Sql.of("list_user_calls");
  private static final Sql LIST_USER_REQUESTS = Sql.of("list_user_requests");

  /**
   * The number of a room's messages that are scanned per chunk, because a user's messages may be
   * sparse.
   */
  private static final int SCAN_WINDOW = 20_000;

  /** Returns a user's email address. */
  public Optional<String> findEmail(UserId user) {
    return database
        .query(FIND_USER_EMAIL)
        .set("user_id", user)
        .one(row -> Optional.ofNullable(row.getString(1)))
        .flatMap(address -> address);
  }

  /** Returns the user's settings in rooms and the objects that the user created, as JSON. */
  String describeActivity(UserId user) {
    return database
        .query(DESCRIBE_USER_ACTIVITY)
        .set("user_id", user)
        .single(row -> row.getString(1));
  }

  /** Returns the user's current and past room memberships. */
  public List<MembershipPeriod> listMemberships(UserId user) {
    return database
        .query(LIST_USER_MEMBERSHIPS)
        .set("user_id", user)
        .all(
            row ->
                new MembershipPeriod(
                    Rows.room(row),
                    row.getString("visible_name"),
                    Rows.role(row.getString("role")),
                    SqlValues.instant(row, "joined_at"),
                    SqlValues.instantOrNull(row, "left_at")));
  }

  /**
   * Returns a room's messages in order, excluding deleted ones.
   *
   * @param author the author to filter by; null for all
   */
  public Chunk<Message> listMessages(Room room, @Nullable UserId author, long from) {
    return database.messages().scan(new Range(room.roomId(), from, room.lastSeq()), author);
  }

  /** Returns a user's reactions in a room. */
  public Chunk<UserReaction> listReactions(Room room, UserId user, long from) {
    return database.messages().scanReactions(new Range(room.roomId(), from, room.lastSeq()), user);
  }

  /**
   * Returns a user's confirmations and votes in a room. Anonymous votes are excluded, because an
   * administrator can download the archive.
   */
  public Chunk<OwnReaction> listResponses(Room room, UserId user, long from) {
    long upTo = from + SCAN_WINDOW;
    List<OwnReaction> found =
        database
            .query(LIST_USER_RESPONSES)
            .set("room_id", room.roomId())
            .set("after", from)
            .set("up_to", upTo)
            .set("user_id", user)
            .all(row -> new OwnReaction(row.getLong(1), row.getString(2), user, row.getInt(3)));
    return new Chunk<>(found, upTo < room.lastSeq() ? upTo : null);
  }

  /** Returns the summary messages of the calls that a user started or joined in a room. */
  Chunk<Message> listCalls(Room room, UserId user, long from) {
    return listSelected(LIST_USER_CALLS, room, user, from);
  }

  /** Returns the tasks that a user has finished in a room, and the approvals that they decided. */
  Chunk<Message> listAnsweredRequests(Room room, UserId user, long from) {
    Chunk<Message> found = listSelected(LIST_USER_REQUESTS, room, user, from);
    // A request can be reassigned or removed between the two reads.
    return new Chunk<>(
        found.items().stream()
            .filter(
                message ->
                    message.extras().request() != null
                        && message.extras().request().assignee(user).isPresent())
            .toList(),
        found.next());
  }

  private Chunk<Message> listSelected(Sql seqs, Room room, UserId user, long from) {
    long upTo = from + SCAN_WINDOW;
    List<Message> found =
        database
            .query(seqs)
            .set("room_id", room.roomId())
            .set("after", from)
            .set("up_to", upTo)
            .set("user_id", user)
            .all(row -> new Range(room.roomId(), row.getLong(1) - 1, row.getLong(1)))
            .stream()
            .flatMap(range -> database.messages().scan(range, null).items().stream())
            .toList();
    return new Chunk<>(found, upTo < room.lastSeq() ? upTo : null);
  }

  /**
   * A room membership.
   *
   * @param leftAt null if the user is still a member
   * @param knownName the room's current name, or its name when the user left; null if it had none
   */
  public record MembershipPeriod(
      Room room,
      @Nullable String knownName,
      Role role,
      Instant joinedAt,
      @Nullable Instant leftAt) {}
}
