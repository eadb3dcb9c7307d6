package io.kodama.feature.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.feature.users.UserAdminStore.UserDetails;
import io.kodama.model.UserId;
import io.kodama.platform.db.KeysetPagination;
import io.kodama.platform.db.NameSearchKey;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.db.UnknownCursorException;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Filters, sorts and paginates the administrators' user list. */
public record UserSearchStore(ChatDatabase database) {

  private static final Sql SEARCH_USERS = Sql.of("search_users");

  /**
   * A page of users.
   *
   * @param total the number of all matches; null after the first page
   */
  public record Result(
      List<UserDetails> users, @Nullable String nextCursor, @Nullable Long total) {}

  /**
   * A place in the sorted list. In order of creation the key is empty, and the cursor is the ID.
   */
  private record Position(long userId, String key) {

    static Position parse(String cursor) {
      String[] parts = cursor.split("\\.", 2);
      long userId = KeysetPagination.upperBound(parts[0]);
      try {
        String key =
            parts.length == 1 ? "" : new String(Base64.getUrlDecoder().decode(parts[1]), UTF_8);
        return new Position(userId, key.replace("\0", ""));
      } catch (IllegalArgumentException e) {
        throw new UnknownCursorException();
      }
    }

    String cursor() {
      String encoded = Base64.getUrlEncoder().withoutPadding().encodeToString(key.getBytes(UTF_8));
      return userId + (key.isEmpty() ? "" : "." + encoded);
    }
  }

  private record Match(Position position, long total) {}

  /**
   * Returns a page of the matching users.
   *
   * @throws UnknownCursorException if the cursor is malformed
   */
  public Result search(UserSearch search, @Nullable String cursor, int limit) {
    Position after = cursor == null ? new Position(Long.MAX_VALUE, "") : Position.parse(cursor);
    List<Match> matches =
        database
            .read(SEARCH_USERS)
            .set("part", SqlValues.nameKey(search.text()))
            .set("folded", NameSearchKey.normalizeQuery(search.text()))
            .set("role", filter(search.role()))
            .set("status", filter(search.status()))
            .set("two_factor", filter(search.twoFactor()))
            .set("source", filter(search.source()))
            .set("active_since", search.activeSince())
            .set("inactive_since", search.inactiveSince())
            .set("sort", search.sort())
            .set("descending", search.descending())
            .set("is_first", cursor == null)
            .set("after_key", after.key())
            .set("after_id", after.userId())
            .set("limit", limit + 1)
            .all(row -> new Match(new Position(row.getLong(1), row.getString(2)), row.getLong(3)));
    List<UserId> page =
        matches.stream().limit(limit).map(match -> new UserId(match.position().userId())).toList();
    long total = matches.isEmpty() ? 0 : matches.getFirst().total();
    return new Result(
        new UserAdminStore(database).find(page),
        matches.size() > limit ? matches.get(limit - 1).position().cursor() : null,
        cursor == null ? total : null);
  }

  private static String filter(@Nullable Object value) {
    return Objects.toString(value, "").toLowerCase(Locale.ROOT);
  }
}
