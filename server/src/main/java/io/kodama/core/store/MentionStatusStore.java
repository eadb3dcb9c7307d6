package io.kodama.core.store;

import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds the members whom a message mentions. */
public record MentionStatusStore(Database database) {

  private static final Sql FIND_MENTIONED = Sql.of("find_mentioned_members");

  /** Omits the members with {@link MentionStatus#NONE}. */
  public Map<UserId, MentionStatus> findMentioned(RoomId room, long seq) {
    return database
        .query(FIND_MENTIONED)
        .set("room_id", room)
        .set("seq", seq)
        .all(
            row ->
                Map.entry(
                    new UserId(row.getLong("user_id")),
                    row.getBoolean("is_unread") ? MentionStatus.UNREAD : MentionStatus.READ))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }
}
