package io.kodama.feature.slack.api;

import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.KeysetPagination;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads users for Slack bots. Queries with a viewer apply {@code UserVisibility}. */
public record UserDirectoryStore(Database database) {
  private static final Sql LIST = Sql.of("list_users");
  private static final Sql FIND_BY_EMAIL = Sql.of("find_user_by_email");
  private static final Sql FIND_DETAILS = Sql.of("find_details");
  private static final Sql FIND_BOTS = Sql.of("find_bot_authors");
  private static final Sql FIND_BY_NAMES = Sql.of("find_users_by_name");

  /** The fields of Slack's user object that a profile lacks. */
  record Details(
      @Nullable String email,
      Instant updatedAt,
      ZoneId deviceZone,
      String language,
      boolean hidesContact) {
    static final Details NONE = new Details(null, Instant.EPOCH, ZoneId.of("UTC"), "en", false);
  }

  /**
   * A bot account.
   *
   * @param isWebhook whether it only posts, like the account of an incoming webhook
   */
  public record BotAuthor(String name, boolean isWebhook) {}

  /** Lists users, newest first. Includes deactivated users. */
  public Slice<UserId> list(UserId viewer, @Nullable String cursor, int limit) {
    List<UserId> rows =
        database
            .query(LIST)
            .set("viewer", viewer)
            .set("before", KeysetPagination.upperBound(cursor))
            .set("limit", limit + 1)
            .all(row -> new UserId(row.getLong(1)));
    return KeysetPagination.slice(rows, limit, UserId::value);
  }

  /** Returns the oldest active user with this address. */
  public Optional<UserId> findByEmail(UserId viewer, String email) {
    return database
        .query(FIND_BY_EMAIL)
        .set("viewer", viewer)
        .set("email", email)
        .one(row -> new UserId(row.getLong(1)));
  }

  /** Returns the users with these lowercase usernames. */
  public Map<String, UserId> findByNames(UserId viewer, List<String> names) {
    return database
        .query(FIND_BY_NAMES)
        .set("viewer", viewer)
        .setTexts("names", names, name -> name)
        .toMap(row -> row.getString(1), row -> new UserId(row.getLong(2)));
  }

  /** Returns those of the users that are bot accounts. */
  public Map<UserId, BotAuthor> findBots(List<UserId> users) {
    return database
        .query(FIND_BOTS)
        .setLongs("user_ids", users, UserId::value)
        .toMap(
            row -> new UserId(row.getLong(1)),
            row -> new BotAuthor(row.getString(2), row.getBoolean(3)));
  }

  Map<UserId, Details> findDetails(UserId viewer, List<UserId> users) {
    return database
        .query(FIND_DETAILS)
        .set("viewer", viewer)
        .setLongs("user_ids", users, UserId::value)
        .toMap(
            row -> new UserId(row.getLong("user_id")),
            row ->
                new Details(
                    row.getString("email"),
                    SqlValues.instant(row, "updated_at"),
                    ZoneId.of(row.getString("time_zone")),
                    row.getString("language"),
                    row.getBoolean("hides_contact")));
  }
}
