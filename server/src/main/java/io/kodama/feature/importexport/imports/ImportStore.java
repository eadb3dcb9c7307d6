package io.kodama.feature.importexport.imports;

import com.fasterxml.jackson.annotation.JsonValue;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.MessageDetailsCodec;
import io.kodama.core.store.postgres.MessageRowKey;
import io.kodama.core.store.postgres.RemoteTier;
import io.kodama.core.user.UserStore;
import io.kodama.model.FileId;
import io.kodama.model.Mention;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.NameSearchKey;
import io.kodama.platform.db.Query;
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

  private static final Sql FIND_MAPPINGS = Sql.of(ImportStore.class, "find_mappings");
  private static final Sql UPSERT_MAPPINGS = Sql.of(ImportStore.class, "upsert_mappings");
  private static final Sql FIND_MESSAGES = Sql.of(ImportStore.class, "find_imported_messages");
  private static final Sql INSERT_IMPORTED_MESSAGES =
      Sql.of(ImportStore.class, "insert_imported_messages");
  private static final Sql FIND_FILES = Sql.of(ImportStore.class, "find_imported_files");
  private static final Sql INSERT_IMPORTED_FILE = Sql.of(ImportStore.class, "insert_imported_file");
  private static final Sql COUNT_MESSAGE_FILES = Sql.of(ImportStore.class, "count_message_files");
  private static final Sql FIND_USERS_BY_EMAIL = Sql.of(ImportStore.class, "find_users_by_email");
  private static final Sql FIND_USERS_BY_USERNAME =
      Sql.of(ImportStore.class, "find_users_by_username");
  private static final Sql UPDATE_IMPORTED_ACCOUNTS =
      Sql.of(ImportStore.class, "update_imported_accounts");
  private static final Sql INSERT_EMPTY_ROOM = Sql.of(ImportStore.class, "insert_empty_room");
  private static final Sql FIND_DIRECT_ROOM = Sql.of(ImportStore.class, "find_direct_room");
  private static final Sql INSERT_AUTHORS = Sql.of(ImportStore.class, "insert_authors");
  private static final Sql UPSERT_IMPORTED_MEMBERS =
      Sql.of(ImportStore.class, "upsert_imported_members");
  private static final Sql UPDATE_MEMBER_COUNT = Sql.of(ImportStore.class, "update_member_count");
  private static final Sql FINISH_ROOM_IMPORT = Sql.of(ImportStore.class, "finish_room_import");
  private static final Sql BEGIN_ROOM_IMPORT = Sql.of(ImportStore.class, "begin_room_import");
  private static final Sql IS_ROOM_COMPLETE = Sql.of(ImportStore.class, "is_room_complete");
  private static final Sql HAS_MEMBERS = Sql.of(ImportStore.class, "has_members");
  private static final Sql INSERT_NEW_MEMBERS = Sql.of(ImportStore.class, "insert_new_members");
  private static final Sql HAS_OTHERS = Sql.of(ImportStore.class, "has_messages_outside");
  private static final Sql SET_REFERENCES = Sql.of(ImportStore.class, "set_references");
  private static final Sql ADVANCE_READ_MARKERS = Sql.of(ImportStore.class, "advance_read_markers");
  private static final Sql MARK_IMPORTED_MENTIONS_READ =
      Sql.of(ImportStore.class, "mark_imported_mentions_read");
  private static final Sql UPSERT_RUN = Sql.of(ImportStore.class, "upsert_run");
  private static final Sql FIND_RUN = Sql.of(ImportStore.class, "find_run");
  private static final Sql DELETE_OLD_RUNS = Sql.of(ImportStore.class, "delete_old_runs");
  private static final Duration RUN_RETENTION = Duration.ofDays(7);
  private static final Sql MARK_EDITED = Sql.of(ImportStore.class, "mark_edited");

  private final ChatDatabase database;

  public ImportStore(ChatDatabase database) {
    this.database = database;
  }

  private static String toColumnValue(Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  /** Returns the Kodama IDs of previously imported entities, by source ID. */
  public Map<String, Long> findMappings(Kind kind, Collection<String> externalIds) {
    return database.autocommit(
        "find what was imported",
        connection -> {
          Map<String, Long> found = new HashMap<>();
          try (Query statement = FIND_MAPPINGS.on(connection)) {
            statement.set("kind", toColumnValue(kind));
            statement.setTexts("external_ids", externalIds, id -> id);
            statement.all(row -> found.put(row.getString(1), row.getLong(2)));
          }
          return found;
        });
  }

  public void saveMappings(Kind kind, Map<String, Long> ids) {
    List<Entry<String, Long>> pairs = List.copyOf(ids.entrySet());
    database.write(
        "remember what was imported",
        UPSERT_MAPPINGS,
        statement -> {
          statement.set("kind", toColumnValue(kind));
          statement.setTexts("external_ids", pairs, Entry::getKey);
          statement.setLongs("ids", pairs, Entry::getValue);
        });
  }

  /** Returns the {@code seq} of each previously imported message. */
  public Map<UUID, Long> findImportedMessages(RoomId room, Collection<UUID> clientIds) {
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

  public void saveImportedMessages(RoomId room, Map<UUID, Long> seqs) {
    List<Entry<UUID, Long>> pairs = List.copyOf(seqs.entrySet());
    database.write(
        "remember messages that were imported",
        INSERT_IMPORTED_MESSAGES,
        statement -> {
          statement.set("room_id", room.value());
          statement.setUuids("client_ids", pairs, Entry::getKey);
          statement.setLongs("seqs", pairs, Entry::getValue);
        });
  }

  /** Returns the previously imported files that are attached to a message. */
  public Set<UUID> findImportedFiles(Collection<UUID> sourceIds) {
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
  public void saveImportedFile(UUID sourceId, FileId file) {
    database.write(
        "remember a file that was imported",
        INSERT_IMPORTED_FILE,
        statement -> {
          statement.set("source_id", sourceId.toString());
          statement.set("file_id", file.value());
        });
  }

  /** Returns the number of files of each message by {@code seq}, excluding deleted messages. */
  public Map<Long, Integer> countFiles(RoomId room, Collection<Long> seqs) {
    Map<Long, Integer> counted = countLocalFiles(room, seqs);
    RemoteTier remote = database.remote();
    if (remote != null && counted.size() < seqs.size()) {
      List<MessagePosition> others =
          seqs.stream()
              .filter(seq -> !counted.containsKey(seq))
              .map(seq -> new MessagePosition(room, seq))
              .toList();
      remote.reader().readAt(others).values().stream()
          .filter(message -> !message.isDeleted())
          .forEach(message -> counted.put(message.seq(), message.files().size()));
    }
    return counted;
  }

  private Map<Long, Integer> countLocalFiles(RoomId room, Collection<Long> seqs) {
    return database.autocommit(
        "count files of messages",
        connection -> {
          Map<Long, Integer> found = new HashMap<>();
          try (Query statement = COUNT_MESSAGE_FILES.on(connection)) {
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
  private void ensureLocal(Connection connection, RoomId room, Collection<Long> seqs)
      throws SQLException {
    RemoteTier remote = database.remoteInTransaction();
    if (remote != null) {
      remote
          .loader()
          .ensureLocal(connection, seqs.stream().map(seq -> new MessageRowKey(room, seq)).toList());
    }
  }

  /**
   * Attaches more files to a previously imported message. Clients see a change, but not an edit.
   *
   * @param placeholder the placeholder text of a message that had neither text nor files; it is
   *     removed
   * @return whether the message still exists
   */
  public boolean addFiles(RoomId room, long seq, List<FileId> files, String placeholder) {
    return database.transact(
        "add files to a message",
        connection -> {
          ensureLocal(connection, room, List.of(seq));
          return AttachmentBackfill.add(
              connection, new MessageRowKey(room, seq), files, placeholder);
        });
  }

  /** Returns the users with these email addresses, which are in lowercase. */
  public Map<String, UserId> findUsersByEmail(Collection<String> emails) {
    return findUsers(FIND_USERS_BY_EMAIL, "emails", emails);
  }

  /** Returns the users with these usernames, compared in the same way as at sign-in. */
  public Map<String, UserId> findUsersByUsername(Collection<String> usernames) {
    return findUsers(
        FIND_USERS_BY_USERNAME, "names", usernames.stream().map(SqlValues::nameKey).toList());
  }

  private Map<String, UserId> findUsers(Sql sql, String parameter, Collection<String> texts) {
    return database.autocommit(
        "find people of an import",
        connection -> {
          Map<String, UserId> found = new HashMap<>();
          try (Query statement = sql.on(connection)) {
            statement.setTexts(parameter, texts, text -> text);
            statement.all(row -> found.put(row.getString(1), new UserId(row.getLong(2))));
          }
          return found;
        });
  }

  /** Completes accounts that the import has just created, in one transaction. */
  public void updateAccountDetails(Collection<AccountDetails> accounts) {
    database.write(
        "describe imported accounts",
        UPDATE_IMPORTED_ACCOUNTS,
        statement -> {
          statement.setLongs("ids", accounts, account -> account.userId().value());
          statement.setTexts("emails", accounts, AccountDetails::email);
          statement.setFlags("deactivated", accounts, AccountDetails::deactivated);
          statement.setFlags("bots", accounts, AccountDetails::isBot);
          statement.setFlags("managed", accounts, AccountDetails::isManagedBot);
          statement.setTimes("created", accounts, AccountDetails::createdAt);
        });
  }

  /**
   * Creates a room without members and records its source ID.
   *
   * @return the room's ID, or the ID of the existing direct room of the same two users
   */
  public RoomId createRoom(String externalId, NewRoom room) {
    boolean isDirect = room.type() == RoomType.DIRECT;
    List<Long> pair =
        isDirect ? room.members().stream().map(UserId::value).sorted().toList() : List.of();
    return database.transact(
        "make a room of an import",
        connection -> {
          RoomId roomId = room.roomId();
          try (Query statement = INSERT_EMPTY_ROOM.on(connection)) {
            statement.set("room_id", roomId.value());
            statement.set("type", room.type().name().toLowerCase(Locale.ROOT));
            statement.set("name", room.name());
            statement.set("name_key", room.name() == null ? null : SqlValues.nameKey(room.name()));
            statement.set("search_key", room.name() == null ? null : NameSearchKey.of(room.name()));
            statement.setOrNull("low", isDirect ? pair.getFirst() : null);
            statement.setOrNull("high", isDirect ? pair.getLast() : null);
            statement.set("now", room.now());
            if (statement.update() == 0) {
              roomId = findDirectRoom(connection, pair);
            }
          }
          try (Query statement = BEGIN_ROOM_IMPORT.on(connection)) {
            statement.set("external_id", externalId);
            statement.set("room_id", roomId.value());
            statement.update();
          }
          return roomId;
        });
  }

  private static RoomId findDirectRoom(Connection connection, List<Long> pair) throws SQLException {
    try (Query statement = FIND_DIRECT_ROOM.on(connection)) {
      statement.set("low", pair.getFirst());
      statement.set("high", pair.getLast());
      return statement.one(row -> new RoomId(row.getLong(1))).orElseThrow();
    }
  }

  /** Returns whether an import of the room has ever completed. */
  public boolean isRoomComplete(RoomId room) {
    return queryBoolean(IS_ROOM_COMPLETE, room);
  }

  /** Returns whether the room has members. */
  public boolean hasMembers(RoomId room) {
    return queryBoolean(HAS_MEMBERS, room);
  }

  private boolean queryBoolean(Sql sql, RoomId room) {
    return database.autocommit(
        "ask about a room of an import",
        connection -> {
          try (Query statement = sql.on(connection)) {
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
  public void addNewMembers(RoomId room, Collection<UserId> members) {
    database.transact(
        "have people join a room of an import",
        connection -> {
          try (Query statement = INSERT_NEW_MEMBERS.on(connection)) {
            statement.set("room_id", room.value());
            statement.setLongs("user_ids", members, UserId::value);
            statement.update();
          }
          try (Query statement = UPDATE_MEMBER_COUNT.on(connection)) {
            statement.set("room_id", room.value());
            return statement.update();
          }
        });
  }

  /** Allows messages from these authors to be imported without making them members. */
  public void allowAuthors(RoomId room, Collection<UserId> authors, Instant now) {
    database.write(
        "admit the writers of an import",
        INSERT_AUTHORS,
        statement -> {
          statement.set("room_id", room.value());
          statement.setLongs("user_ids", authors, UserId::value);
          statement.set("now", now);
        });
  }

  /** Adds the members to a completely imported room, with all messages marked as read. */
  public void completeRoom(
      RoomId room, Collection<ImportedMember> members, boolean archived, Instant now) {
    database.transact(
        "open a room of an import",
        connection -> {
          try (Query statement = UPSERT_IMPORTED_MEMBERS.on(connection)) {
            statement.set("room_id", room.value());
            statement.setLongs("user_ids", members, member -> member.userId().value());
            statement.setTexts("roles", members, member -> SqlValues.toColumnValue(member.role()));
            statement.setTimes("joined", members, ImportedMember::joinedAt);
            statement.update();
          }
          try (Query statement = UPDATE_MEMBER_COUNT.on(connection)) {
            statement.set("room_id", room.value());
            statement.update();
          }
          try (Query statement = FINISH_ROOM_IMPORT.on(connection)) {
            statement.set("room_id", room.value());
            statement.set("archived", archived);
            statement.set("now", now);
            return statement.update();
          }
        });
  }

  /** Moves the read markers that had reached a {@code seq} to the newest message. */
  public void advanceReadMarkers(RoomId room, long before) {
    database.write(
        "have an import read",
        ADVANCE_READ_MARKERS,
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
          ensureLocal(connection, room, times.keySet());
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
          ensureLocal(connection, room, references.stream().map(References::seq).toList());
          try (Query statement = SET_REFERENCES.on(connection)) {
            statement.set("room_id", room.value());
            statement.setLongs("seqs", references, References::seq);
            statement.setTexts(
                "mentions", references, one -> MessageDetailsCodec.write(one.mentions()));
            statement.setLongs("quotes", references, References::quoteSeq);
            statement.update();
          }
          try (Query statement = MARK_IMPORTED_MENTIONS_READ.on(connection)) {
            statement.set("room_id", room.value());
            statement.setLongs("seqs", references, References::seq);
            return statement.update();
          }
        });
  }

  public void saveRun(ImportRun run) {
    database.write(
        "forget old imports",
        DELETE_OLD_RUNS,
        statement -> statement.set("before", run.updatedAt().minus(RUN_RETENTION)));
    database.write(
        "note how far an import is",
        UPSERT_RUN,
        statement -> {
          statement.set("run_id", run.id());
          statement.set("state", SqlValues.toColumnValue(run.state()));
          statement.set("told", run.told());
          statement.set("report", run.report());
          statement.set("now", run.updatedAt());
        });
  }

  public Optional<ImportRun> findRun(long id) {
    return database.autocommit(
        "ask how far an import is",
        connection -> {
          try (Query statement = FIND_RUN.on(connection)) {
            statement.set("run_id", id);
            return statement.one(
                row ->
                    new ImportRun(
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
  public record AccountDetails(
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
  public record ImportedMember(UserId userId, Role role, @Nullable Instant joinedAt) {}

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
  public record ImportRun(long id, State state, String told, String report, Instant updatedAt) {}
}
