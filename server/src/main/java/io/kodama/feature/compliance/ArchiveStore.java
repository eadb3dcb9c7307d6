package io.kodama.feature.compliance;

import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.postgres.FileRow;
import io.kodama.core.store.postgres.Part;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.core.store.postgres.Remote;
import io.kodama.core.store.postgres.Rows;
import io.kodama.feature.compliance.HoldStore.Hold;
import io.kodama.model.Attachment;
import io.kodama.model.Message;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads a user's personal data, or the data under a legal hold, for export. Results come in chunks
 * of bounded size. The last chunk has no {@link Piece#next}.
 */
public final class ArchiveStore {

  // Reads export data from PostgreSQL. Each chunk is a separate query, so that no query runs long.

  /** The cursor of the first chunk. */
  public static final long START = 0;

  private static final Sql ADDRESS = Sql.of("archive", "address_of_user");
  private static final Sql ROOMS = Sql.of("archive", "rooms_of_person");
  private static final Sql WRITTEN = Sql.of("archive", "written_messages");
  private static final Sql REACTED = Sql.of("archive", "reactions_of_person");
  private static final Sql PEOPLE = Sql.of("archive", "people_of_room");
  private static final Sql PERSON = Sql.of("archive", "held_person");
  private static final Sql WORDINGS = Sql.of("archive", "earlier_wordings");
  private static final Sql FILES = Sql.of("archive", "held_files");

  /** The number of items per chunk. */
  private static final int AT_ONCE = 500;

  /**
   * The number of a room's messages that are scanned per chunk, because a user's messages may be
   * sparse.
   */
  private static final int WINDOW = 20_000;

  private final PostgresDatabase database;

  public ArchiveStore(PostgresDatabase database) {
    this.database = database;
  }

  /** Returns a user's email address. */
  public Optional<String> address(UserId user) {
    return database
        .autocommit(
            "read the address of user " + user,
            connection -> {
              try (Query statement = ADDRESS.on(connection)) {
                statement.set("user_id", user.value());
                return statement.one(row -> Optional.ofNullable(row.getString(1)));
              }
            })
        .flatMap(address -> address);
  }

  /** Returns the user's current and past room memberships. */
  public List<Stay> rooms(UserId user) {
    return database.autocommit(
        "list rooms of user " + user,
        connection -> {
          try (Query statement = ROOMS.on(connection)) {
            statement.set("user_id", user.value());
            return statement.all(
                row ->
                    new Stay(
                        Rows.room(row),
                        row.getString(12),
                        Rows.role(row.getString(9)),
                        SqlValues.instant(row, 10),
                        SqlValues.instantOrNull(row, 11)));
          }
        });
  }

  /**
   * Returns a room's messages in order, excluding deleted ones.
   *
   * @param writer the author to filter by; null for all
   */
  public Piece<Message> written(Room room, @Nullable UserId writer, long from) {
    Remote remote = database.remote();
    if (remote != null) {
      return written(remote, room, writer, from);
    }
    long upTo = from + WINDOW;
    List<Message> found =
        database.autocommit(
            "read messages of room " + room.roomId(),
            connection -> {
              try (Query statement = WRITTEN.on(connection)) {
                statement.set("room_id", room.roomId().value());
                statement.set("after", from);
                statement.set("up_to", upTo);
                statement.setOrNull("user_id", writer == null ? null : writer.value());
                statement.set("limit", AT_ONCE);
                return statement.all(Rows::changedMessage);
              }
            });
    long reached = found.size() == AT_ONCE ? found.getLast().seq() : upTo;
    return new Piece<>(found, reached < room.lastSeq() ? reached : null);
  }

  private static Piece<Message> written(
      Remote remote, Room room, @Nullable UserId writer, long from) {
    Part part =
        remote
            .rows()
            .read(List.of(Part.Asked.first(room.roomId(), from, room.lastSeq(), AT_ONCE)))
            .getFirst();
    List<Message> found =
        part.messages().stream()
            .filter(message -> !message.isDeleted())
            .filter(message -> writer == null || message.userId().equals(writer))
            .toList();
    return new Piece<>(found, part.messages().size() == AT_ONCE ? part.upTo() : null);
  }

  /** Returns a user's reactions in a room. */
  public Piece<Reacted> reacted(Room room, UserId user, long from) {
    Remote remote = database.remote();
    if (remote != null) {
      return reacted(remote, room, user, from);
    }
    long upTo = from + WINDOW;
    List<Reacted> found =
        database.autocommit(
            "read reactions of user " + user,
            connection -> {
              try (Query statement = REACTED.on(connection)) {
                statement.set("room_id", room.roomId().value());
                statement.set("after", from);
                statement.set("up_to", upTo);
                statement.set("user_id", user.value());
                return statement.all(row -> new Reacted(row.getLong(1), row.getString(2)));
              }
            });
    return new Piece<>(found, upTo < room.lastSeq() ? upTo : null);
  }

  private static Piece<Reacted> reacted(Remote remote, Room room, UserId user, long from) {
    Piece<Message> piece = written(remote, room, null, from);
    List<MessagePlace> places =
        piece.items().stream()
            .filter(message -> !message.revision().reactions().isEmpty())
            .map(MessagePlace::of)
            .toList();
    List<Reacted> found = new ArrayList<>();
    remote
        .reactions()
        .of(user, places)
        .forEach(
            (place, all) -> all.forEach(reaction -> found.add(new Reacted(place.seq(), reaction))));
    found.sort(Comparator.comparingLong(Reacted::seq).thenComparing(Reacted::reaction));
    return new Piece<>(found, piece.next());
  }

  /** Returns the authors of the messages under a hold, with the names that they had. */
  public Piece<Writer> writers(Hold hold, long from) {
    List<Writer> found =
        database.autocommit(
            "read who wrote what is held",
            connection -> {
              UserId user = hold.userId();
              RoomId room = hold.roomId();
              try (Query statement = (user == null ? PEOPLE : PERSON).on(connection)) {
                if (user != null) {
                  statement.set("user_id", user.value());
                } else if (room != null) {
                  statement.set("room_id", room.value());
                  statement.set("after", from);
                  statement.set("limit", AT_ONCE);
                }
                return statement.all(ArchiveStore::writer);
              }
            });
    return piece(found, writer -> writer.userId().value());
  }

  private static Writer writer(ResultSet row) throws SQLException {
    return new Writer(
        new UserId(row.getLong(1)), row.getString(2), row.getString(3), row.getString(4));
  }

  /** Returns the versions of held messages from before they were edited, deleted or expired. */
  public Piece<Wording> wordings(Hold hold, long from) {
    return piece(held(WORDINGS, hold, from, ArchiveStore::wording), Wording::number);
  }

  /** Returns the files of messages that were deleted under a hold. */
  public Piece<Attachment> files(Hold hold, long from) {
    return piece(held(FILES, hold, from, FileRow::read), file -> file.fileId().value());
  }

  private <T> List<T> held(Sql question, Hold hold, long from, Query.Reader<T> item) {
    RoomId room = hold.roomId();
    UserId user = hold.userId();
    return database.autocommit(
        "read what is held",
        connection -> {
          try (Query statement = question.on(connection)) {
            statement.set("after", from);
            statement.setOrNull("room_id", room == null ? null : room.value());
            statement.setOrNull("user_id", user == null ? null : user.value());
            statement.set("limit", AT_ONCE);
            return statement.all(item);
          }
        });
  }

  private static Wording wording(ResultSet row) throws SQLException {
    return new Wording(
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

  private static <T> Piece<T> piece(List<T> found, ToLongFunction<T> place) {
    return new Piece<>(found, found.size() == AT_ONCE ? place.applyAsLong(found.getLast()) : null);
  }

  /**
   * A part of a list.
   *
   * @param next the cursor of the next chunk; null for the last chunk
   */
  public record Piece<T>(List<T> items, @Nullable Long next) {}

  /**
   * A room membership.
   *
   * @param leftAt null if the user is still a member
   * @param knownName the room's current name, or its name when the user left; null if it had none
   */
  public record Stay(
      Room room,
      @Nullable String knownName,
      Role role,
      Instant joinedAt,
      @Nullable Instant leftAt) {}

  public record Reacted(long seq, String reaction) {}

  public record Writer(
      UserId userId, String username, String displayName, @Nullable String email) {}

  /** A version of a message, valid until it was replaced. */
  public record Wording(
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
