package io.kodama.feature.compliance;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.kodama.core.protocol.Timestamps;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.store.MessageExtrasJson;
import io.kodama.core.store.postgres.columns.AttachmentColumns;
import io.kodama.feature.compliance.LegalHoldStore.LegalHold;
import io.kodama.model.Attachment;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.PooledQuery;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the texts other than messages that a legal hold covers. The view {@code holdable_texts}
 * defines them.
 */
record HeldTextStore(Database database, LegalHold hold) {

  /** Each kind has a file of the same name in the archive. */
  static final List<String> KINDS =
      List.of("scheduled", "rooms", "threads", "reports", "profiles", "notes");

  static final Sql DELETE_RELEASED = Sql.of("delete_released");
  private static final Sql LIST_CURRENT = Sql.of("list_current");
  private static final Sql LIST_EARLIER = Sql.of("list_earlier");
  private static final Sql FIND_FILES = Sql.of("find_files");

  /**
   * A version of a text.
   *
   * @param roomId 0 for a profile
   * @param userId the author, or 0 if unknown
   * @param replacedAt null for the current version
   */
  record Text(
      long roomId,
      long id,
      long userId,
      List<Long> fileIds,
      String content,
      @Nullable Instant replacedAt) {

    /** The position before the first text. */
    static final Text START = new Text(-1, -1, -1, List.of(), "", null);

    Set<UserId> users() {
      return userId == 0 ? Set.of() : Set.of(new UserId(userId));
    }

    ObjectNode toJson() {
      ObjectNode json = ApiJson.read(content.getBytes(StandardCharsets.UTF_8), ObjectNode.class);
      String slackSource = MessageExtrasJson.read(json.at("/preset/extras").textValue()).source();
      if (slackSource != null) {
        json.putRawValue("slack_source", new RawValue(slackSource));
      }
      return json.put("room_id", roomId == 0 ? null : Long.toString(roomId))
          .put("user_id", userId == 0 ? null : Long.toString(userId))
          .put("replaced_at", replacedAt == null ? null : Timestamps.format(replacedAt))
          .without("preset");
    }
  }

  /** Returns the next page of current texts, which is empty at the end. */
  List<Text> listCurrent(String kind, Text after) {
    return ReadBudget.fit(
        HeldDataStore.CHUNK_SIZE,
        size ->
            page(LIST_CURRENT, kind, after, size)
                .set("after_room", after.roomId())
                .set("after_user", after.userId())
                .all(HeldTextStore::read));
  }

  /** Returns the next page of changed and deleted texts, which is empty at the end. */
  List<Text> listEarlier(String kind, Text after) {
    return ReadBudget.fit(
        HeldDataStore.CHUNK_SIZE,
        size -> page(LIST_EARLIER, kind, after, size).all(HeldTextStore::read));
  }

  /** Returns a text's files, except those that {@link HeldDataStore#listFiles} has. */
  List<Attachment> findFiles(Text text) {
    return text.fileIds().isEmpty()
        ? List.of()
        : database
            .query(FIND_FILES)
            .setLongs("file_ids", text.fileIds(), id -> id)
            .set("user_id", text.userId())
            .all(AttachmentColumns::read);
  }

  private PooledQuery page(Sql sql, String kind, Text after, int size) {
    RoomId room = hold.roomId();
    UserId user = hold.userId();
    return database
        .query(sql)
        .set("kind", kind)
        .setOrNull("room_id", room == null ? null : room.value())
        .setOrNull("user_id", user == null ? null : user.value())
        .set("after_id", after.id())
        .set("limit", size);
  }

  private static Text read(ResultSet row) throws SQLException {
    return new Text(
        row.getLong("room_id"),
        row.getLong("id"),
        row.getLong("user_id"),
        List.of((Long[]) row.getArray("file_ids").getArray()),
        row.getString("content"),
        SqlValues.instantOrNull(row, "replaced_at"));
  }
}
