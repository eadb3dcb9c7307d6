package io.kodama.core.user;

import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;

/** The usernames that {@link Usernames#rename} has replaced. */
public final class FormerUsernames {
  public static final Sql ERASE_USER = Sql.of("erase_user");
  private static final Sql LIST = Sql.of("list_former_usernames");

  private FormerUsernames() {}

  /** Returns the names that were replaced after a time, in lowercase, oldest first. */
  public static List<String> list(Connection connection, UserId user, Instant since)
      throws SQLException {
    return LIST.on(connection)
        .set("user_id", user)
        .set("since", since)
        .all(row -> row.getString(1));
  }
}
