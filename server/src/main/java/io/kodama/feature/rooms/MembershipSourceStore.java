package io.kodama.feature.rooms;

import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads the sources of memberships. */
record MembershipSourceStore(Database database) {

  private static final Sql LIST_SOURCES = Sql.of("list_sources");

  private static final int MAX_SOURCES_PER_MEMBER = 20;

  /** Returns the sources of each member, or nothing if the viewer is a guest or a bot. */
  Map<UserId, List<MembershipSource>> list(UserId viewer, RoomId room, List<UserId> members) {
    return database
        .query(LIST_SOURCES)
        .set("viewer", viewer)
        .set("room_id", room)
        .setLongs("user_ids", members, UserId::value)
        .set("limit", MAX_SOURCES_PER_MEMBER)
        .all(row -> Map.entry(new UserId(row.getLong(1)), readSource(row)))
        .stream()
        .collect(
            Collectors.groupingBy(
                Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
  }

  private static MembershipSource readSource(ResultSet row) throws SQLException {
    if (row.getBoolean(2)) {
      return MembershipSource.DIRECT;
    }
    Long group = SqlValues.longOrNull(row, 3);
    return group == null
        ? MembershipSource.SINGLE_SIGN_ON
        : MembershipSource.ofGroup(group, row.getString(4));
  }
}
