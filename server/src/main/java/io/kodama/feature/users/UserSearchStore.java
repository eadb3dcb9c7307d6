package io.kodama.feature.users;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.feature.users.UserAdminStore.UserDetails;
import io.kodama.feature.users.UserSearch.Sort;
import io.kodama.feature.users.UserSummary.AccountRole;
import io.kodama.model.UserId;
import io.kodama.platform.db.NameSearchKey;
import io.kodama.platform.db.PooledQuery;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.db.UnknownCursorException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Filters, sorts and paginates the administrators' user list. */
public record UserSearchStore(ChatDatabase database) {

  private static final Sql WALK_USERS = Sql.of("walk_users");
  private static final Sql SCAN_USERS = Sql.of("scan_users");

  private static final Set<Sort> INDEXED_SORTS =
      Set.of(Sort.CREATED, Sort.NAME, Sort.USERNAME, Sort.ROLE, Sort.STATUS);

  /** If fewer users than one in this many match, a scan is cheaper than following an index. */
  private static final int WALKED_PAGES = 4;

  /**
   * A page of users.
   *
   * @param total the number of all matches; null after the first page
   */
  public record Result(
      List<UserDetails> users, @Nullable String nextCursor, @Nullable Long total) {}

  private record Scan(List<UserPosition> page, long total) {}

  /**
   * Returns a page of the matching users.
   *
   * @throws UnknownCursorException if the cursor is malformed
   */
  public Result search(UserSearch search, @Nullable String cursor, int limit) {
    UserPosition after = cursor == null ? null : UserPosition.parse(cursor);
    List<UserPosition> found = isIndexed(search) ? walk(search, after, limit + 1) : List.of();
    boolean isFull = found.size() > limit;
    Long total = null;
    if (after == null || !isFull) {
      Scan scan = scan(search, after, isFull ? 0 : limit + 1);
      found = isFull ? found : scan.page();
      total = after == null ? scan.total() : null;
    }
    List<UserId> page = found.stream().limit(limit).map(each -> new UserId(each.userId())).toList();
    return new Result(
        new UserAdminStore(database).find(page),
        found.size() > limit ? found.get(limit - 1).cursor() : null,
        total);
  }

  /** Returns whether the order has an index, and the filters need no other table or index. */
  private static boolean isIndexed(UserSearch search) {
    return INDEXED_SORTS.contains(search.sort())
        && SqlValues.nameKey(search.text()).isEmpty()
        && search.twoFactor() == null
        && search.source() == null
        && search.activeSince() == null
        && search.inactiveSince() == null;
  }

  /** Follows an index for a few pages' worth of users, so the result may be incomplete. */
  private List<UserPosition> walk(UserSearch search, @Nullable UserPosition after, int limit) {
    return query(WALK_USERS, search, after, limit)
        .set("order", filter(search.sort()) + (search.descending() ? " desc" : " asc"))
        .set("max_rows", WALKED_PAGES * limit)
        .all(row -> new UserPosition(row.getLong(1), row.getString(2)));
  }

  private Scan scan(UserSearch search, @Nullable UserPosition after, int limit) {
    record Row(@Nullable UserPosition position, long total) {}
    List<Row> rows =
        query(SCAN_USERS, search, after, limit)
            .set("part", SqlValues.nameKey(search.text()))
            .set("folded", NameSearchKey.normalizeQuery(search.text()))
            .set("two_factor", filter(search.twoFactor()))
            .set("source", filter(search.source()))
            .set("active_since", search.activeSince())
            .set("inactive_since", search.inactiveSince())
            .set("sort", search.sort())
            .set("descending", search.descending())
            .set(
                "needs_names",
                limit > 0 && (search.sort() == Sort.NAME || search.sort() == Sort.USERNAME))
            .all(
                row -> {
                  String key = row.getString(2);
                  return new Row(
                      key == null ? null : new UserPosition(row.getLong(1), key), row.getLong(3));
                });
    return new Scan(
        rows.stream().map(Row::position).filter(Objects::nonNull).toList(),
        rows.getFirst().total());
  }

  private PooledQuery query(Sql sql, UserSearch search, @Nullable UserPosition after, int limit) {
    AccountRole role = search.role();
    AccountRole last =
        SqlValues.nameKey(search.text()).isEmpty() ? AccountRole.GUEST : AccountRole.BOT;
    return database
        .read(sql)
        .set("first_role", sortKey(role == null ? AccountRole.ADMIN : role))
        .set("last_role", sortKey(role == null ? last : role))
        .set("status", filter(search.status()))
        .set("after_key", after == null ? null : after.key())
        .set("after_id", after != null ? after.userId() : search.descending() ? Long.MAX_VALUE : 0)
        .set("limit", limit);
  }

  /** The same as the SQL fragment {@code user_role_order}. */
  private static String sortKey(AccountRole role) {
    return switch (role) {
      case ADMIN -> "1";
      case USER_MANAGER -> "2";
      case MEMBER -> "3";
      case GUEST -> "4";
      case BOT -> "5";
    };
  }

  private static String filter(@Nullable Object value) {
    return Objects.toString(value, "").toLowerCase(Locale.ROOT);
  }
}
