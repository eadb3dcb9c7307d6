package io.kodama.feature.compliance;

import io.kodama.core.store.Chunk;
import io.kodama.core.store.MessageChangeStore.OwnReaction;
import io.kodama.core.store.Range;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.Rows;
import io.kodama.core.store.postgres.StoredMessages.UserReaction;
import io.kodama.core.store.postgres.columns.AttachmentColumns;
import io.kodama.feature.compliance.LegalHoldStore.LegalHold;
import io.kodama.model.Attachment;
import io.kodama.model.Message;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads a user's personal data, or the data under a legal hold, for export. Results come in chunks
 * of bounded size. The last chunk has no {@link Chunk#next}. Each chunk is a separate query, so
 * that no query runs long.
 */
public record DataExportStore(ChatDatabase database) {

  /** The cursor of the first chunk. */
  public static final long START = 0;

  static final Sql ERASE_USER = Sql.of("erase_user");

  static final Sql DELETE_OUTDATED_ROOM_NAMES = Sql.of("delete_outdated_room_names");

  private static final Sql FIND_USER_EMAIL = Sql.of("find_user_email");
  private static final Sql LIST_USER_MEMBERSHIPS = Sql.of("list_user_memberships");
  private static final Sql LIST_USER_RESPONSES = Sql.of("list_user_responses");
  private static final Sql LIST_ROOM_AUTHORS = Sql.of("list_room_authors");
  private static final Sql FIND_HELD_USER = Sql.of("find_held_user");
  private static final Sql LIST_HELD_VERSIONS = Sql.of("list_held_versions");
  private static final Sql LIST_HELD_FILES = Sql.of("list_held_files");

  /** The number of items per chunk. */
  private static final int CHUNK_SIZE = 500;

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

  /** Returns the user's current and past room memberships. */
  public List<MembershipPeriod> listMemberships(UserId user) {
    return database
        .query(LIST_USER_MEMBERSHIPS)
        .set("user_id", user)
        .all(
            row ->
                new MembershipPeriod(
                    Rows.room(row),
                    row.getString(12),
                    Rows.role(row.getString(9)),
                    SqlValues.instant(row, 10),
                    SqlValues.instantOrNull(row, 11)));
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

  /** Returns the authors of the messages under a hold, with the names that they had. */
  public Chunk<Author> listAuthors(LegalHold hold, long from) {
    List<Author> found =
        database.autocommit(
            "list authors under a legal hold",
            connection -> {
              UserId user = hold.userId();
              RoomId room = hold.roomId();
              Query statement = (user == null ? LIST_ROOM_AUTHORS : FIND_HELD_USER).on(connection);
              if (user != null) {
                statement.set("user_id", user);
              } else if (room != null) {
                statement.set("room_id", room);
                statement.set("after", from);
                statement.set("limit", CHUNK_SIZE);
              }
              return statement.all(DataExportStore::readAuthor);
            });
    return toChunk(found, CHUNK_SIZE, author -> author.userId().value());
  }

  private static Author readAuthor(ResultSet row) throws SQLException {
    return new Author(
        new UserId(row.getLong(1)), row.getString(2), row.getString(3), row.getString(4));
  }

  /** Returns the versions of held messages from before they were edited, deleted or expired. */
  public Chunk<MessageVersion> listVersions(LegalHold hold, long from) {
    return ReadBudget.fit(
        CHUNK_SIZE,
        size ->
            toChunk(
                queryHeld(LIST_HELD_VERSIONS, hold, from, size, DataExportStore::readVersion),
                size,
                MessageVersion::number));
  }

  /** Returns the files of messages that were deleted under a hold. */
  public Chunk<Attachment> listFiles(LegalHold hold, long from) {
    return toChunk(
        queryHeld(LIST_HELD_FILES, hold, from, CHUNK_SIZE, AttachmentColumns::read),
        CHUNK_SIZE,
        file -> file.fileId().value());
  }

  private <T> List<T> queryHeld(
      Sql sql, LegalHold hold, long from, int size, Query.RowMapper<T> item) {
    RoomId room = hold.roomId();
    UserId user = hold.userId();
    return database
        .query(sql)
        .set("after", from)
        .setOrNull("room_id", room == null ? null : room.value())
        .setOrNull("user_id", user == null ? null : user.value())
        .set("limit", size)
        .all(item);
  }

  private static MessageVersion readVersion(ResultSet row) throws SQLException {
    return new MessageVersion(
        row.getLong(1),
        new RoomId(row.getLong(2)),
        row.getLong(3),
        Long.toString(row.getLong(4)),
        new UserId(row.getLong(5)),
        row.getString(6),
        row.getString(7),
        SqlValues.instant(row, 8),
        SqlValues.instant(row, 9));
  }

  private static <T> Chunk<T> toChunk(List<T> found, int size, ToLongFunction<T> position) {
    return new Chunk<>(found, found.size() == size ? position.applyAsLong(found.getLast()) : null);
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

  public record Author(
      UserId userId, String username, String displayName, @Nullable String email) {}

  /** A version of a message, valid until it was replaced. */
  public record MessageVersion(
      long number,
      RoomId roomId,
      long seq,
      String messageId,
      UserId userId,
      String messageType,
      String content,
      Instant timestamp,
      Instant replacedAt) {}
}
