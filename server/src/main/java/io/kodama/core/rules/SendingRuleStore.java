package io.kodama.core.rules;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.rules.RoomFacts.UserFacts;
import io.kodama.core.rules.SlowModeTracker.Post;
import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.FileId;
import io.kodama.model.MessageKey;
import io.kodama.model.PostsFrom;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.ChangeLogReader;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the sending rules. Triggers give each change a version, in commit order. */
public record SendingRuleStore(ChatDatabase database) {
  public static final Sql ERASE_USER = Sql.of("erase_user");
  private static final Sql FIND_RULES_VERSION = Sql.of("find_rules_version");
  private static final Sql LIST_CHANGED_RULES = Sql.of("list_changed_rules");
  private static final Sql LIST_SLOW_MODE_POSTS = Sql.of("list_slow_mode_posts");
  private static final Sql FIND_SLOW_MODE_POSTS = Sql.of("find_slow_mode_posts");
  private static final Sql FIND_SENDER = Sql.of("find_sender");
  private static final Sql FIND_MANAGED = Sql.of("find_managed");
  private static final Sql FIND_SHARED_MANAGED_ROOM = Sql.of("find_shared_managed_room");
  private static final Sql FIND_FILE_NAMES = Sql.of("find_file_names");
  private static final Sql FIND_USER_FACTS = Sql.of("find_user_facts");
  private static final Sql FIND_BLOCKED_WORDS = Sql.of("find_blocked_words");
  private static final Sql SET_BLOCKED_WORDS = Sql.of("set_blocked_words");
  private static final Sql LOCK_BLOCKED_WORDS = Sql.of("lock_blocked_words");

  /**
   * The latest version of all rules and of the blocked words, and the handles of the groups that
   * can exceed the mention limit.
   */
  record Version(long rules, long words, List<String> largeGroups) {}

  /** A member's room, with the member's last stored message if the room has slow mode. */
  public record Sender(
      long newestSeq, boolean archived, boolean managed, @Nullable Post lastPost) {}

  Version findVersion() {
    return database
        .query(FIND_RULES_VERSION)
        .single(
            row ->
                new Version(
                    row.getLong(1),
                    row.getLong(2),
                    List.of((String[]) row.getArray(3).getArray())));
  }

  Map<RoomId, RoomRules> listChangedAfter(long version) {
    return database
        .query(LIST_CHANGED_RULES)
        .set("version", version)
        .toMap(row -> new RoomId(row.getLong("room_id")), SendingRuleStore::readRules);
  }

  private static RoomRules readRules(ResultSet row) throws SQLException {
    List<UserId> admins =
        Arrays.stream((Long[]) row.getArray("admin_ids").getArray()).map(UserId::new).toList();
    return new RoomRules(
        row.getBoolean("blocked"),
        Duration.ofSeconds(row.getInt("slow_mode_s")),
        PostsFrom.of(row.getBoolean("admins_only")),
        Set.copyOf(admins));
  }

  /** Returns the members' last messages in rooms with slow mode, oldest first. */
  List<Post> listLatestPosts() {
    return database
        .query(LIST_SLOW_MODE_POSTS)
        .set("limit", SlowModeTracker.CAPACITY)
        .all(SendingRuleStore::readPost)
        .reversed();
  }

  List<Post> findPosts(List<ChangeLogReader.Entry> members) {
    return database
        .query(FIND_SLOW_MODE_POSTS)
        .setLongs("room_ids", members, ChangeLogReader.Entry::roomId)
        .setLongs("user_ids", members, ChangeLogReader.Entry::userId)
        .all(SendingRuleStore::readPost);
  }

  private static Post readPost(ResultSet row) throws SQLException {
    return new Post(
        new MessageKey(
            new RoomId(row.getLong("room_id")),
            new UserId(row.getLong("user_id")),
            row.getObject("client_id", UUID.class)),
        SqlValues.instant(row, "accepted_at"));
  }

  /** Returns empty unless the user is a member of the room or an admitted outsider. */
  Optional<Sender> findSender(RoomId room, UserId user, boolean outsider) {
    return database
        .query(FIND_SENDER)
        .set("outsider", outsider)
        .set("room_id", room)
        .set("user_id", user)
        .one(
            row ->
                new Sender(
                    row.getLong("last_seq"),
                    row.getBoolean("archived"),
                    row.getBoolean("managed"),
                    row.getObject("client_id") == null ? null : readPost(row)));
  }

  /** Returns whether a room is managed, or empty if it does not exist. */
  Optional<Boolean> findManaged(RoomId room) {
    return database.query(FIND_MANAGED).set("room_id", room).one(row -> row.getBoolean(1));
  }

  Optional<RoomId> findSharedManagedRoom(UserId one, UserId other, @Nullable RoomId preferred) {
    return database
        .query(FIND_SHARED_MANAGED_ROOM)
        .set("one", one)
        .set("other", other)
        .set("preferred", preferred == null ? 0 : preferred.value())
        .one(row -> new RoomId(row.getLong(1)));
  }

  Map<FileId, String> findFileNames(UserId uploader, List<FileId> files) {
    return database
        .query(FIND_FILE_NAMES)
        .set("user_id", uploader)
        .setLongs("file_ids", files, FileId::value)
        .all(row -> Map.entry(new FileId(row.getLong(1)), row.getString(2)))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  UserFacts findUserFacts(@Nullable RoomId room, UserId actor, List<UserId> added) {
    return database
        .query(FIND_USER_FACTS)
        .setOrNull("room_id", room == null ? null : room.value())
        .set("user_id", actor)
        .setLongs("subjects", added.isEmpty() ? List.of(actor) : added, UserId::value)
        .single(Query.mapTo(UserFacts.class));
  }

  public List<String> findBlockedWords() {
    return database
        .query(FIND_BLOCKED_WORDS)
        .one(row -> List.of((String[]) row.getArray(1).getArray()))
        .orElse(List.of());
  }

  /** Replaces the blocked words with a result of {@link BlockedWords#validate}. */
  public void setBlockedWords(List<String> words, Actor by, Instant now) {

    database.transact(
        "set the blocked words",
        connection -> {
          List<String> before =
              LOCK_BLOCKED_WORDS
                  .on(connection)
                  .single(row -> List.of((String[]) row.getArray(1).getArray()));
          if (SET_BLOCKED_WORDS.on(connection).setTexts("words", words, word -> word).updateAny()) {
            new AuditLogWriter(connection, by, now)
                .add(
                    Action.SETTINGS_CHANGED
                        .on("")
                        .withDetail("blocked_words: " + words.size())
                        .changed("blocked_words", before.size(), words.size())
                        .with(
                            "added_words",
                            words.stream().filter(word -> !before.contains(word)).toList())
                        .with(
                            "removed_words",
                            before.stream().filter(word -> !words.contains(word)).toList()));
          }
          return true;
        });
  }
}
