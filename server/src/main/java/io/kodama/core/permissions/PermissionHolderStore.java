package io.kodama.core.permissions;

import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the users that an {@link Audience} can refer to. */
public record PermissionHolderStore(Database database) {
  private static final Sql LIST_ADMINS = Sql.of("list_admins");
  private static final Sql LIST_GROUP_MEMBERS = Sql.of("list_group_members");

  Set<UserId> listAdmins() {
    return Set.copyOf(database.query(LIST_ADMINS).all(row -> new UserId(row.getLong(1))));
  }

  /** Returns the members by group ID, and omits unknown groups. */
  public Map<Long, Set<UserId>> listMembers(Set<Long> groups) {
    return groups.isEmpty()
        ? Map.of()
        : database
            .query(LIST_GROUP_MEMBERS)
            .setLongs("group_ids", groups, Long::longValue)
            .toMap(
                row -> row.getLong(1),
                row ->
                    Stream.of((Long[]) row.getArray(2).getArray())
                        .map(UserId::new)
                        .collect(Collectors.toUnmodifiableSet()));
  }
}
