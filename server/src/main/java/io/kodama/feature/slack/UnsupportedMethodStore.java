package io.kodama.feature.slack;

import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.regex.Pattern;

/** Counts each bot's calls of unsupported methods, until the bot is deleted. */
record UnsupportedMethodStore(Database database, InstantSource clock) {
  /** Further methods of a bot are not recorded. Concurrent calls can exceed this by a few. */
  static final int MAX_METHODS_PER_BOT = 100;

  static final Sql ERASE_USER = Sql.of("erase_user");

  private static final Sql COUNT_CALL = Sql.of("count_call");
  private static final Sql LIST = Sql.of("list_unsupported_methods");
  private static final Pattern METHOD_NAME = Pattern.compile("[\\w.]{1,80}");

  record UnsupportedMethod(UserId userId, String method, long calls, Instant lastCalledAt) {}

  /** Ignores a text that cannot be the name of a method. */
  void countCall(UserId bot, String method) {
    if (METHOD_NAME.matcher(method).matches()) {
      database
          .write(COUNT_CALL)
          .set("user_id", bot)
          .set("method", method)
          .set("now", clock.instant())
          .set("max_methods", MAX_METHODS_PER_BOT)
          .update();
    }
  }

  /** Returns the methods of all bots, most called first. */
  List<UnsupportedMethod> list() {
    return database
        .query(LIST)
        .all(
            row ->
                new UnsupportedMethod(
                    new UserId(row.getLong(1)),
                    row.getString(2),
                    row.getLong(3),
                    SqlValues.instant(row, 4)));
  }
}
