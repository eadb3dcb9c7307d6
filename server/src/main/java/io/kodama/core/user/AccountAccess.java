package io.kodama.core.user;

import io.kodama.core.store.StoreEvent;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The restrictions on an account.
 *
 * @param guest see {@link UserVisibility}
 * @param expiresAt when the account is deactivated; null for never
 */
public record AccountAccess(boolean guest, @Nullable Instant expiresAt) {
  public static final AccountAccess UNRESTRICTED = new AccountAccess(false, null);

  private static final Sql SET = Sql.of("set_account_access");

  /** Restricts new accounts. Call it in the transaction that creates them. */
  public static void write(Connection connection, Map<UserId, AccountAccess> accounts)
      throws SQLException {
    var restricted =
        accounts.entrySet().stream().filter(one -> !one.getValue().equals(UNRESTRICTED)).toList();
    if (!restricted.isEmpty()) {
      Query update =
          SET.on(connection)
              .setLongs("user_ids", restricted, one -> one.getKey().value())
              .setFlags("guests", restricted, one -> one.getValue().guest())
              .setTexts(
                  "expiries",
                  restricted,
                  one -> Objects.toString(one.getValue().expiresAt(), null));
      new StoreEvent.AccessChanged(StoreEvent.changedUsers(update)).publish(connection);
    }
  }

  public static AccountAccess read(ResultSet row) throws SQLException {
    return new AccountAccess(
        row.getBoolean("is_guest"), SqlValues.instantOrNull(row, "expires_at"));
  }
}
