package io.kodama.feature.users;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Locale;

/**
 * The derived properties of an account, from the view {@code user_summaries}.
 *
 * @param twoFactor whether the user has an authenticator app or a passkey
 */
public record UserSummary(AccountRole role, boolean twoFactor, AccountSource source) {

  /** The highest server-wide role of an account. */
  public enum AccountRole {
    ADMIN,
    USER_MANAGER,
    MEMBER,
    GUEST,
    BOT
  }

  /** The system to which an account is linked. The first one that applies counts. */
  public enum AccountSource {
    LDAP,
    SCIM,
    SSO,
    LOCAL
  }

  static UserSummary read(ResultSet row) throws SQLException {
    return new UserSummary(
        AccountRole.valueOf(row.getString("role").toUpperCase(Locale.ROOT)),
        row.getBoolean("two_factor"),
        AccountSource.valueOf(row.getString("source").toUpperCase(Locale.ROOT)));
  }
}
