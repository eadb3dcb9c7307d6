package io.kodama.feature.importexport.imports;

import com.fasterxml.jackson.annotation.JsonValue;
import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.store.postgres.MessageDetails;
import io.kodama.core.store.postgres.Place;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.core.store.postgres.Remote;
import io.kodama.core.user.UserStore;
import io.kodama.model.FileId;
import io.kodama.model.Mention;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.SearchKey;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Map.Entry;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Writes data that is imported from other chat systems, and tracks what earlier imports stored.
 * Thread-safe; calls block.
 */
public final class ImportStore {

  private static final Sql FIND = Sql.of("imports", "find_imported");
  private static final Sql REMEMBER = Sql.of("imports", "remember_imported");
  private static final Sql FIND_MESSAGES = Sql.of("imports", "find_imported_messages");
  private static final Sql REMEMBER_MESSAGES = Sql.of("imports", "remember_imported_messages");
  private static final Sql FIND_FILES = Sql.of("imports", "find_imported_files");
  private static final Sql REMEMBER_FILE = Sql.of("imports", "remember_imported_file");
  private static final Sql COUNT_FILES = Sql.of("imports", "count_files_of_messages");
  private static final Sql BY_EMAIL = Sql.of("imports", "accounts_by_email");
  private static final Sql BY_NAME = Sql.of("imports", "taken_names");
  private static final Sql DESCRIBE = Sql.of("imports", "describe_imported_accounts");
  private static final Sql MAKE_ROOM = Sql.of("imports", "make_quiet_room");
  private static final Sql ROOM_OF_PAIR = Sql.of("imports", "room_of_pair");
  private static final Sql ADMIT = Sql.of("imports", "admit_writers");
  private static final Sql OPEN = Sql.of("imports", "open_room");
  private static final Sql COUNT = Sql.of("imports", "count_imported_members");
  private static final Sql FINISH = Sql.of("imports", "finish_room");
  private static final Sql BEGIN_ROOM = Sql.of("imports", "begin_room");
  private static final Sql IS_OPEN = Sql.of("imports", "is_open");
  private static final Sql IS_IN_USE = Sql.of("imports", "is_in_use");
  private static final Sql JOIN = Sql.of("imports", "join_room_of_import");
  private static final Sql HAS_OTHERS = Sql.of("imports", "has_messages_outside");
  private static final Sql SET_REFERENCES = Sql.of("imports", "set_references");
  private static final Sql READ_ON = Sql.of("imports", "read_on");
  private static final Sql READ_MENTIONS = Sql.of("imports", "read_imported_mentions");
  private static final Sql NOTE_RUN = Sql.of("imports", "note_run");
  private static final Sql FIND_RUN = Sql.of("imports", "find_run");
  private static final Sql FORGET_RUNS = Sql.of("imports", "forget_runs");
  private static final Duration KEPT = Duration.ofDays(7);
  private static final Sql MARK_EDITED = Sql.of("imports", "mark_edited");

  private final PostgresDatabase database;

  public ImportStore(PostgresDatabase database) {
    this.database = database;
  }

  private static String word(Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  /** Returns the Kodama IDs of previously imported entities, by source ID. */
  public Map<String, Long> known(Kind kind, Collection<String> externalIds) {
    return database.autocommit(
        "find what was imported",
        connection -> {
          Map<String, Long> found = new HashMap<>();
          try (Query statement = FIND.on(connection)) {
            statement.set("kind", word(kind));
            statement.setTexts("external_ids", externalIds, id -> id);
            statement.all(row -> found.put(row.getString(1), row.getLong(2)));
          }
          return found;
        });
  }

  public void remember(Kind kind, Map<String, Long> ids) {
    List<Entry<String, Long>> pairs = List.copyOf(ids.entrySet());
    database.write(
        "remember what was imported",
        REMEMBER,
        statement -> {
          statement.set("kind", word(kind));
          statement.setTexts("external_ids", pairs, Entry::getKey);
          statement.setLongs("ids", pairs, Entry::getValue);
        });
  }

  /** Returns the {@code seq} of each previously imported message. */
  public Map<UUID, Long> knownMessages(RoomId room, Collection<UUID> clientIds) {
    return database.autocommit(
        "find messages that were imported",
        connection -> {
          Map<UUID, Long> found = new HashMap<>();
          try (Query statement = FIND_MESSAGES.on(connection)) {
            statement.set("room_id", room.value());
            statement.setUuids("client_ids", clientIds, id -> id);
            statement.all(row -> found.put(row.getObject(1, UUID.class), row.getLong(2)));
          }
          return found;
        });
  }

  public void rememberMessages(RoomId room, Map<UUID, Long> seqs) {
    List<Entry<UUID, Long>> pairs = List.copyOf(seqs.entrySet());
    database.write(
        "remember messages that were imported",
        REMEMBER_MESSAGES,
        statement -> {
          statement.set("room_id", room.value());
          statement.setUuids("client_ids", pairs, Entry::getKey);
          statement.setLongs("seqs", pairs, Entry::getValue);
        });
  }

  /** Returns the previously imported files that are attached to a message. */
  public Set<UUID> knownFiles(Collection<UUID> sourceIds) {
    return database.autocommit(
        "find files that were imported",
        connection -> {
          try (Query statement = FIND_FILES.on(connection)) {
            statement.setUuids("source_ids", sourceIds, id -> id);
            return Set.copyOf(statement.all(row -> row.getObject(1, UUID.class)));
          }
        });
  }

  /**
   * Records an imported file.
   *
   * @param sourceId the ID by which a later import recognizes the file
   */
  public void rememberFile(UUID sourceId, FileId file) {
    database.write(
        "remember a file that was imported",
        REMEMBER_FILE,
        statement -> {
          statement.set("source_id", sourceId.toString());
          statement.set("file_id", file.value());
        });
  }

  /** Returns the number of files of each message by {@code seq}, excluding deleted messages. */
  public Map<Long, Integer> countFiles(RoomId room, Collection<Long> seqs) {
    Map<Long, Integer> counted = countFilesHere(room, seqs);
    Remote remote = database.remote();
    if (remote != null && counted.size() < seqs.size()) {
      List<MessagePlace> others =
          seqs.stream()
              .filter(seq -> !counted.containsKey(seq))
              .map(seq -> new MessagePlace(room, seq))
              .toList();
      remote.rows().at(others).values().stream()
          .filter(message -> !message.isDeleted())
          .forEach(message -> counted.put(message.seq(), message.files().size()));
    }
    return counted;
  }

  private Map<Long, Integer> countFilesHere(RoomId room, Collection<Long> seqs) {
    return database.autocommit(
        "count files of messages",
        connection -> {
          Map<Long, Integer> found = new HashMap<>();
          try (Query statement = COUNT_FILES.on(connection)) {
            statement.set("room_id", room.value());
            statement.setLongs("seqs", seqs, seq -> seq);
            statement.all(row -> found.put(row.getLong(1), row.getInt(2)));
          }
          return found;
        });
  }

  /**
   * Brings messages that may be in the external store into the database before they are modified.
   */
  private void keep(Connection connection, RoomId room, Collection<Long> seqs) throws SQLException {
    Remote remote = database.remoteInTransaction();
    if (remote != null) {
      remote.arrivals().keep(connection, seqs.stream().map(seq -> new Place(room, seq)).toList());
    }
  }

  /**
   * Attaches more files to a previously imported message. Clients see a change, but not an edit.
   *
   * @param standIn the placeholder text of a message that had neither text nor files; it is removed
   * @return whether the message still exists
   */
  public boolean addFiles(RoomId room, long seq, List<FileId> files, String standIn) {
    return database.transact(
        "add files to a message",
        connection -> {
          keep(connection, room, List.of(seq));
          return LateFiles.add(connection, new Place(room, seq), files, standIn);
        });
  }

  /** Returns the users with these email addresses, which are in lowercase. */
  public Map<String, UserId> byEmail(Collection<String> emails) {
    return people(BY_EMAIL, "emails", emails);
  }

  /** Returns the users with these usernames, compared in the same way as at sign-in. */
  public Map<String, UserId> byName(Collection<String> usernames) {
    return people(BY_NAME, "names", usernames.stream().map(SqlValues::key).toList());
  }

  private Map<String, UserId> people(Sql question, String parameter, Collection<String> texts) {
    return database.autocommit(
        "find people of an import",
        connection -> {
          Map<String, UserId> found = new HashMap<>();
          try (Query statement = question.on(connection)) {
            statement.setTexts(parameter, texts, text -> text);
            statement.all(row -> found.put(row.getString(1), new UserId(row.getLong(2))));
          }
          return found;
        });
  }

  /** Completes accounts that the import has just created, in one transaction. */
  public void describe(Collection<AccountFacts> accounts) {
    database.write(
        "describe imported accounts",
        DESCRIBE,
        statement -> {
          statement.setLongs("ids", accounts, account -> account.userId().value());
          statement.setTexts("emails", accounts, AccountFacts::email);
          statement.setFlags("deactivated", accounts, AccountFacts::deactivated);
          statement.setFlags("bots", accounts, AccountFacts::isBot);
          statement.setFlags("managed", accounts, AccountFacts::isManagedBot);
          statement.setTimes("created", accounts, AccountFacts::createdAt);
        });
  }

  /**
   * Creates a room without members and records its source ID.
   *
   * @return the room's ID, or the ID of the existing direct room of the same two users
   */
  public RoomId makeRoom(String externalId, NewRoom room) {
    boolean isDirect = room.type() == RoomType.DIRECT;
    List<Long> pair =
        isDirect ? room.members().stream().map(UserId::value).sorted().toList() : List.of();
    return database.transact(
        "make a room of an import",
        connection -> {
          RoomId made = room.roomId();
          try (Query statement = MAKE_ROOM.on(connection)) {
            statement.set("room_id", made.value());
            statement.set("type", room.type().name().toLowerCase(Locale.ROOT));
            statement.set("name", room.name());
            statement.set("name_key", room.name() == null ? null : SqlValues.key(room.name()));
            statement.set("search_key", room.name() == null ? null : SearchKey.of(room.name()));
            statement.setOrNull("low", isDirect ? pair.getFirst() : null);
            statement.setOrNull("high", isDirect ? pair.getLast() : null);
            statement.set("now", room.now());
            if (statement.update() == 0) {
              made = roomOfPair(connection, pair);
            }
          }
          try (Query statement = BEGIN_ROOM.on(connection)) {
            statement.set("external_id", externalId);
            statement.set("room_id", made.value());
            statement.update();
          }
          return made;
        });
  }

  private static RoomId roomOfPair(Connection connection, List<Long> pair) throws SQLException {
    try (Query statement = ROOM_OF_PAIR.on(connection)) {
      statement.set("low", pair.getFirst());
      statement.set("high", pair.getLast());
      return statement.one(row -> new RoomId(row.getLong(1))).orElseThrow();
    }
  }

  /** Returns whether an import of the room has ever completed. */
  public boolean isOpen(RoomId room) {
    return ask(IS_OPEN, room);
  }

  /** Returns whether the room has members. */
  public boolean isInUse(RoomId room) {
    return ask(IS_IN_USE, room);
  }

  private boolean ask(Sql question, RoomId room) {
    return database.autocommit(
        "ask about a room of an import",
        connection -> {
          try (Query statement = question.on(connection)) {
            statement.set("room_id", room.value());
            return statement.one(row -> row.getBoolean(1)).orElse(false);
          }
        });
  }

  /** Returns whether any room except these has messages. */
  public boolean hasMessagesOutside(Collection<Long> roomIds) {
    return database.autocommit(
        "look for messages outside an import",
        connection -> {
          try (Query statement = HAS_OTHERS.on(connection)) {
            statement.setLongs("room_ids", roomIds, id -> id);
            return statement.one(row -> row.getBoolean(1)).orElse(false);
          }
        });
  }

  /** Adds the users who have never been members, with all messages marked as read. */
  public void join(RoomId room, Collection<UserId> members) {
    database.transact(
        "have people join a room of an import",
        connection -> {
          try (Query statement = JOIN.on(connection)) {
            statement.set("room_id", room.value());
            statement.setLongs("user_ids", members, UserId::value);
            statement.update();
          }
          try (Query statement = COUNT.on(connection)) {
            statement.set("room_id", room.value());
            return statement.update();
          }
        });
  }

  /** Allows messages from these authors to be imported without making them members. */
  public void admitWriters(RoomId room, Collection<UserId> writers, Instant now) {
    database.write(
        "admit the writers of an import",
        ADMIT,
        statement -> {
          statement.set("room_id", room.value());
          statement.setLongs("user_ids", writers, UserId::value);
          statement.set("now", now);
        });
  }

  /** Adds the members to a completely imported room, with all messages marked as read. */
  public void open(RoomId room, Collection<Seat> members, boolean archived, Instant now) {
    database.transact(
        "open a room of an import",
        connection -> {
          try (Query statement = OPEN.on(connection)) {
            statement.set("room_id", room.value());
            statement.setLongs("user_ids", members, seat -> seat.userId().value());
            statement.setTexts("roles", members, seat -> SqlValues.word(seat.role()));
            statement.setTimes("joined", members, Seat::joinedAt);
            statement.update();
          }
          try (Query statement = COUNT.on(connection)) {
            statement.set("room_id", room.value());
            statement.update();
          }
          try (Query statement = FINISH.on(connection)) {
            statement.set("room_id", room.value());
            statement.set("archived", archived);
            statement.set("now", now);
            return statement.update();
          }
        });
  }

  /** Moves the read markers that had reached a {@code seq} to the newest message. */
  public void readOn(RoomId room, long before) {
    database.write(
        "have an import read",
        READ_ON,
        statement -> {
          statement.set("room_id", room.value());
          statement.set("before", before);
        });
  }

  /** Sets the time of the last edit of messages, by {@code seq}. */
  public void markEdited(RoomId room, Map<Long, Instant> times) {
    List<Entry<Long, Instant>> pairs = List.copyOf(times.entrySet());
    database.transact(
        "mark edited messages of an import",
        connection -> {
          keep(connection, room, times.keySet());
          try (Query statement = MARK_EDITED.on(connection)) {
            statement.set("room_id", room.value());
            statement.setLongs("seqs", pairs, Entry::getKey);
            statement.setTimes("times", pairs, Entry::getValue);
            return statement.update();
          }
        });
  }

  /** Replaces the mentions and quotes of imported messages. */
  public void setReferences(RoomId room, List<References> references) {
    database.transact(
        "set mentions and quotes of an import",
        connection -> {
          keep(connection, room, references.stream().map(References::seq).toList());
          try (Query statement = SET_REFERENCES.on(connection)) {
            statement.set("room_id", room.value());
            statement.setLongs("seqs", references, References::seq);
            statement.setTexts("mentions", references, one -> MessageDetails.write(one.mentions()));
            statement.setLongs("quotes", references, References::quoteSeq);
            statement.update();
          }
          try (Query statement = READ_MENTIONS.on(connection)) {
            statement.set("room_id", room.value());
            statement.setLongs("seqs", references, References::seq);
            return statement.update();
          }
        });
  }

  public void note(Run run) {
    database.write(
        "forget old imports",
        FORGET_RUNS,
        statement -> statement.set("before", run.updatedAt().minus(KEPT)));
    database.write(
        "note how far an import is",
        NOTE_RUN,
        statement -> {
          statement.set("run_id", run.id());
          statement.set("state", SqlValues.word(run.state()));
          statement.set("told", run.told());
          statement.set("report", run.report());
          statement.set("now", run.updatedAt());
        });
  }

  public Optional<Run> run(long id) {
    return database.autocommit(
        "ask how far an import is",
        connection -> {
          try (Query statement = FIND_RUN.on(connection)) {
            statement.set("run_id", id);
            return statement.one(
                row ->
                    new Run(
                        id,
                        State.valueOf(row.getString(1).toUpperCase(Locale.ROOT)),
                        row.getString(2),
                        row.getString(3),
                        SqlValues.instant(row, 4)));
          }
        });
  }

  /** The kind of entity that a source ID refers to. */
  public enum Kind {
    USER,
    ROOM
  }

  /**
   * The fields of a new account that {@link UserStore#createAll} does not set.
   *
   * @param isManagedBot whether administrators can list the bot and issue its token; false for the
   *     account of a webhook
   */
  public record AccountFacts(
      UserId userId,
      @Nullable String email,
      boolean deactivated,
      boolean isBot,
      boolean isManagedBot,
      Instant createdAt) {}

  /**
   * A membership.
   *
   * @param joinedAt null for the creation time of the room
   */
  public record Seat(UserId userId, Role role, @Nullable Instant joinedAt) {}

  /** The users that a message mentions, and the message that it quotes. */
  public record References(long seq, List<Mention> mentions, @Nullable Long quoteSeq) {}

  /** The state of an import that was started in the web app. */
  public enum State {
    RUNNING,
    DONE,
    FAILED;

    @JsonValue
    String wireName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The status of an import.
   *
   * @param told the progress or the failure reason
   * @param report JSON for the web app
   */
  public record Run(long id, State state, String told, String report, Instant updatedAt) {}
}
