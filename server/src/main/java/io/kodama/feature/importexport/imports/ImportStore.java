package io.kodama.feature.importexport.imports;

import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.room.DefaultChannels;
import io.kodama.core.room.MembershipChange;
import io.kodama.core.rules.RoomPolicy;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.store.StoreEvent;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.MessageRowKey;
import io.kodama.core.user.Usernames;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.PostsFrom;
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
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes data that is imported from other chat systems, and tracks what earlier imports stored.
 * Thread-safe; calls block.
 */
public record ImportStore(ChatDatabase database) {

  public static final Sql ERASE_USER = Sql.of("erase_user");

  private static final Sql LOCK_ROOM = Sql.of(MembershipChange.class, "lock_room");
  private static final Sql FIND_MAPPINGS = Sql.of("find_mappings");
  private static final Sql UPSERT_MAPPINGS = Sql.of("upsert_mappings");
  private static final Sql FIND_MESSAGES = Sql.of("find_imported_messages");
  private static final Sql INSERT_IMPORTED_MESSAGES = Sql.of("insert_imported_messages");
  private static final Sql FIND_FILES = Sql.of("find_imported_files");
  private static final Sql INSERT_IMPORTED_FILE = Sql.of("insert_imported_file");
  private static final Sql UPDATE_IMPORTED_ACCOUNTS = Sql.of("update_imported_accounts");
  private static final Sql INSERT_EMPTY_ROOM = Sql.of("insert_empty_room");
  private static final Sql LET_MEMBERS_MANAGE = Sql.of("let_members_manage");
  private static final Sql SET_SENDING_RULES = Sql.of("set_imported_sending_rules");
  private static final Sql SET_TOPIC = Sql.of("set_imported_topic");
  private static final Sql FIND_DIRECT_ROOM = Sql.of("find_direct_room");
  private static final Sql INSERT_AUTHORS = Sql.of("insert_authors");
  private static final Sql UPSERT_IMPORTED_MEMBERS = Sql.of("upsert_imported_members");
  private static final Sql UPDATE_MEMBER_COUNT = Sql.of("update_member_count");
  private static final Sql FINISH_ROOM_IMPORT = Sql.of("finish_room_import");
  private static final Sql BEGIN_ROOM_IMPORT = Sql.of("begin_room_import");
  private static final Sql IS_ROOM_COMPLETE = Sql.of("is_room_complete");
  private static final Sql HAS_MEMBERS = Sql.of("has_members");
  private static final Sql INSERT_NEW_MEMBERS = Sql.of("insert_new_members");
  private static final Sql HAS_OTHERS = Sql.of("has_messages_outside");
  private static final Sql LINK_FORWARD = Sql.of("link_forward");
  private static final Sql ADVANCE_READ_MARKERS = Sql.of("advance_read_markers");

  /** Returns the Kodama IDs of previously imported entities, by source ID. */
  public Map<String, Long> findMappings(Kind kind, Collection<String> externalIds) {
    return database
        .query(FIND_MAPPINGS)
        .set("kind", kind)
        .setTexts("external_ids", externalIds, id -> id)
        .toMap(row -> row.getString(1), row -> row.getLong(2));
  }

  public void saveMappings(Kind kind, Map<String, Long> ids) {
    database.transact("save source IDs", connection -> saveMappings(connection, kind, ids));
  }

  static int saveMappings(Connection connection, Kind kind, Map<String, Long> ids)
      throws SQLException {
    List<Entry<String, Long>> pairs = List.copyOf(ids.entrySet());
    return UPSERT_MAPPINGS
        .on(connection)
        .set("kind", kind)
        .setTexts("external_ids", pairs, Entry::getKey)
        .setLongs("ids", pairs, Entry::getValue)
        .update();
  }

  /** Returns the {@code seq} of each previously imported message. */
  public Map<UUID, Long> findImportedMessages(RoomId room, Collection<UUID> clientIds) {
    return database
        .query(FIND_MESSAGES)
        .set("room_id", room)
        .setUuids("client_ids", clientIds, id -> id)
        .toMap(row -> row.getObject(1, UUID.class), row -> row.getLong(2));
  }

  public void saveImportedMessages(RoomId room, Map<UUID, Long> seqs) {
    List<Entry<UUID, Long>> pairs = List.copyOf(seqs.entrySet());
    database
        .write(INSERT_IMPORTED_MESSAGES)
        .set("room_id", room)
        .setUuids("client_ids", pairs, Entry::getKey)
        .setLongs("seqs", pairs, Entry::getValue)
        .update();
  }

  /** Returns the previously imported files that are attached to a message. */
  public Set<UUID> findImportedFiles(Collection<UUID> sourceIds) {
    return Set.copyOf(
        database
            .query(FIND_FILES)
            .setUuids("source_ids", sourceIds, id -> id)
            .all(row -> row.getObject(1, UUID.class)));
  }

  /**
   * Records an imported file.
   *
   * @param sourceId the ID by which a later import recognizes the file
   */
  public void saveImportedFile(UUID sourceId, FileId file) {
    database
        .write(INSERT_IMPORTED_FILE)
        .set("source_id", sourceId.toString())
        .set("file_id", file)
        .update();
  }

  /** Returns the number of files of each message by {@code seq}, excluding deleted messages. */
  public Map<Long, Integer> countFiles(RoomId room, Collection<Long> seqs) {
    List<MessagePosition> positions =
        seqs.stream().map(seq -> new MessagePosition(room, seq)).toList();
    return database.messages().readAt(positions, MessageFields.METADATA).values().stream()
        .filter(message -> !message.isDeleted())
        .collect(Collectors.toMap(Message::seq, message -> message.files().size()));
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
          database.messages().makeLocal(connection, room, List.of(seq));
          return AttachmentBackfill.add(
              connection, new MessageRowKey(room, seq), files, placeholder);
        });
  }

  /** Returns the normalized names that are in use as a username or as a group handle. */
  Set<String> findTakenNames(Collection<String> names) {
    return database.transact(
        "find taken names", connection -> Usernames.findTaken(connection, names));
  }

  /** Completes accounts that the import has just created, in one transaction. */
  public void updateAccountDetails(Collection<AccountDetails> accounts) {
    database.transact(
        "update imported accounts",
        connection -> {
          Query update =
              UPDATE_IMPORTED_ACCOUNTS
                  .on(connection)
                  .setLongs("ids", accounts, account -> account.userId().value())
                  .setTexts("emails", accounts, AccountDetails::email)
                  .setFlags("deactivated", accounts, AccountDetails::deactivated)
                  .setFlags("guests", accounts, account -> account.access().guest())
                  .setTimes("expiries", accounts, account -> account.access().expiresAt())
                  .setFlags("bots", accounts, AccountDetails::isBot)
                  .setFlags("managed", accounts, AccountDetails::isManagedBot)
                  .setTimes("created", accounts, AccountDetails::createdAt);
          new StoreEvent.AccessChanged(StoreEvent.changedUsers(update)).publish(connection);
          return true;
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
        "create an imported room",
        connection -> {
          RoomId roomId = room.roomId();
          boolean inserted =
              INSERT_EMPTY_ROOM
                  .on(connection)
                  .set("room_id", roomId)
                  .set("type", room.type())
                  .set("name", room.name())
                  .set("name_key", room.name() == null ? null : SqlValues.nameKey(room.name()))
                  .set("search_key", room.name() == null ? null : NameSearchKey.of(room.name()))
                  .setOrNull("low", isDirect ? pair.getFirst() : null)
                  .setOrNull("high", isDirect ? pair.getLast() : null)
                  .set("now", room.now())
                  .set("equal_rights", room.equalRights())
                  .updateAny();
          if (inserted) {
            new StoreEvent.RoomsCreated(List.of(roomId)).publish(connection);
          } else {
            roomId = findDirectRoom(connection, pair);
          }
          BEGIN_ROOM_IMPORT
              .on(connection)
              .set("external_id", externalId)
              .set("room_id", roomId)
              .update();
          return roomId;
        });
  }

  private static RoomId findDirectRoom(Connection connection, List<Long> pair) throws SQLException {
    return FIND_DIRECT_ROOM
        .on(connection)
        .set("low", pair.getFirst())
        .set("high", pair.getLast())
        .single(row -> new RoomId(row.getLong(1)));
  }

  void setTopic(RoomId room, String topic) {
    database.write(SET_TOPIC).set("room_id", room).set("topic", topic).update();
  }

  void letMembersManage(RoomId room) {
    if (database.versions().allows(RoomPolicy.MEMBERS_MANAGE)) {
      database.write(LET_MEMBERS_MANAGE).set("room_id", room).update();
    }
  }

  void setSendingRules(RoomId room, int slowModeSeconds, PostsFrom postsFrom) {
    database
        .write(SET_SENDING_RULES)
        .set("room_id", room)
        .set("seconds", slowModeSeconds)
        .set("admins_only", postsFrom == PostsFrom.ADMINS)
        .update();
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
    return database.query(sql).set("room_id", room).one(row -> row.getBoolean(1)).orElse(false);
  }

  /** Returns whether any room except these has messages. */
  public boolean hasMessagesOutside(Collection<Long> roomIds) {
    return database
        .query(HAS_OTHERS)
        .setLongs("room_ids", roomIds, id -> id)
        .one(row -> row.getBoolean(1))
        .orElse(false);
  }

  /** Adds the users who have never been members, with all messages marked as read. */
  public void addNewMembers(RoomId room, Collection<UserId> members) {
    database.transact(
        "add members to an imported room",
        connection -> {
          LOCK_ROOM.on(connection).set("room_id", room).run();
          List<UserId> added =
              INSERT_NEW_MEMBERS
                  .on(connection)
                  .set("room_id", room)
                  .setLongs("user_ids", members, UserId::value)
                  .all(row -> new UserId(row.getLong(1)));
          new StoreEvent.MembersAdded(List.of(room), added).publish(connection);
          return UPDATE_MEMBER_COUNT.on(connection).set("room_id", room).update();
        });
  }

  /** Allows messages from these authors to be imported without making them members. */
  public void allowAuthors(RoomId room, Collection<UserId> authors, Instant now) {
    database
        .write(INSERT_AUTHORS)
        .set("room_id", room)
        .setLongs("user_ids", authors, UserId::value)
        .set("now", now)
        .update();
  }

  /** Adds the members to a completely imported room, with all messages marked as read. */
  public void completeRoom(
      RoomId room, Collection<ImportedMember> members, boolean archived, Instant now) {
    database.transact(
        "complete an imported room",
        connection -> {
          LOCK_ROOM.on(connection).set("room_id", room).run();
          List<UserId> added =
              UPSERT_IMPORTED_MEMBERS
                  .on(connection)
                  .set("room_id", room)
                  .setLongs("user_ids", members, member -> member.userId().value())
                  .setTexts("roles", members, member -> SqlValues.toColumnValue(member.role()))
                  .setTimes("joined", members, ImportedMember::joinedAt)
                  .all(row -> new UserId(row.getLong(1)));
          new StoreEvent.MembersAdded(List.of(room), added).publish(connection);
          UPDATE_MEMBER_COUNT.on(connection).set("room_id", room).update();
          boolean isNewlyArchived =
              FINISH_ROOM_IMPORT
                  .on(connection)
                  .set("room_id", room)
                  .set("archived", archived)
                  .set("now", now)
                  .one(row -> row.getBoolean(1))
                  .orElse(false);
          if (isNewlyArchived) {
            new StoreEvent.RoomArchived(room, true, null).publish(connection);
          }
          return true;
        });
  }

  /** Moves the read markers that had reached a {@code seq} to the newest message. */
  public void advanceReadMarkers(RoomId room, long before) {
    database.write(ADVANCE_READ_MARKERS).set("room_id", room).set("before", before).update();
  }

  /** Call this after a room's messages and members are stored. */
  public void publishImported(RoomId room) {
    database.transact(
        "finish the import of room " + room,
        connection -> {
          new StoreEvent.RoomImported(room).publish(connection);
          return true;
        });
  }

  /** Sets the position of a forward's original message, unless it already has one. */
  void linkForward(RoomId room, long seq, RoomId originalRoom, long originalSeq) {
    database.transact(
        "link an imported forward",
        connection -> {
          database.messages().makeLocal(connection, room, List.of(seq));
          return LINK_FORWARD
              .on(connection)
              .set("room_id", room)
              .set("seq", seq)
              .set("original_room", originalRoom)
              .set("original_seq", originalSeq)
              .update();
        });
  }

  /** The kind of entity that a source ID refers to. */
  public enum Kind {
    USER,
    ROOM,
    ACCESS
  }

  /**
   * A membership.
   *
   * @param joinedAt null for the creation time of the room
   */
  public record ImportedMember(UserId userId, Role role, @Nullable Instant joinedAt) {}

  void joinDefaultChannels(Collection<UserId> users, Instant now) {
    database.transact(
        "join the default channels",
        connection ->
            DefaultChannels.join(connection, users, new AuditLogWriter(connection, now), now));
  }
}
