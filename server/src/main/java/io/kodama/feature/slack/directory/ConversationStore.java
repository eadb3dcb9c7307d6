package io.kodama.feature.slack.directory;

import io.kodama.core.room.UniqueRooms;
import io.kodama.core.store.postgres.Rows;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.KeysetPagination;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads rooms as conversations, and stores the fields that only Slack has. */
record ConversationStore(Database database) {
  /** Slack's types. An {@code mpim} is a private room without a name. */
  static final Set<String> TYPES = Set.of("public_channel", "private_channel", "mpim", "im");

  private static final Sql LIST = Sql.of("list_conversations");
  private static final Sql FIND = Sql.of("find_conversations");
  private static final Sql RECORD_CREATOR = Sql.of("record_creator");
  private static final Sql CLAIM_OWNERSHIP = Sql.of("claim_ownership");
  private static final Sql SET_PURPOSE = Sql.of("set_purpose");

  /**
   * Selects among the viewer's rooms.
   *
   * @param discover whether to include the public channels that the viewer has not joined
   * @param member a user who must be in each room, or null
   */
  record Filter(
      List<String> types, boolean excludeArchived, boolean discover, @Nullable UserId member) {}

  /** Lists rooms, newest first, so that new messages do not move a room between pages. */
  Slice<Conversation> list(UserId viewer, Filter filter, @Nullable String cursor, int limit) {
    UserId member = filter.member();
    List<RoomId> rows =
        database
            .query(LIST)
            .set("viewer", viewer)
            .setTexts("types", filter.types(), type -> type)
            .set("exclude_archived", filter.excludeArchived())
            .set("discover", filter.discover())
            .set("member", member == null ? 0L : member.value())
            .set("before", KeysetPagination.upperBound(cursor))
            .set("limit", limit + 1)
            .all(row -> new RoomId(row.getLong(1)));
    Slice<RoomId> page = KeysetPagination.slice(rows, limit, RoomId::value);
    return new Slice<>(findAll(viewer, page.items()), page.nextCursor());
  }

  /** Returns a room. The caller must have checked that the viewer may see it. */
  Conversation require(UserId viewer, RoomId room) {
    return findAll(viewer, List.of(room)).stream()
        .findFirst()
        .orElseThrow(() -> new SlackException("channel_not_found"));
  }

  private List<Conversation> findAll(UserId viewer, List<RoomId> rooms) {
    return database
        .query(FIND)
        .set("viewer", viewer)
        .setLongs("room_ids", rooms, RoomId::value)
        .all(
            row ->
                new Conversation(
                    Rows.room(row),
                    row.getBoolean("joined"),
                    userOrNull(row.getLong("peer_id")),
                    userOrNull(row.getLong("creator_id")),
                    row.getString("purpose")));
  }

  private static @Nullable UserId userOrNull(long id) {
    return id == 0 ? null : new UserId(id);
  }

  /** Returns an active private room without a name whose members are exactly these users. */
  Optional<RoomId> findUnnamedGroup(UserId user, List<UserId> others) {
    return new UniqueRooms(database).findUnnamedGroup(user, others).map(Room::roomId);
  }

  void recordCreator(RoomId room, UserId bot) {
    database.write(RECORD_CREATOR).set("room_id", room).set("user_id", bot).update();
  }

  /** Returns true at most once, and only for a room that a bot created and that has no owner. */
  boolean claimOwnership(RoomId room) {
    return database.write(CLAIM_OWNERSHIP).set("room_id", room).updateAny();
  }

  void setPurpose(RoomId room, String purpose) {
    database.write(SET_PURPOSE).set("room_id", room).set("purpose", purpose).update();
  }
}
