package io.kodama.core.user;

import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/**
 * A party that deactivates accounts. An account is deactivated while it has at least one source.
 */
public enum DeactivationSource {
  ADMIN,
  CLI,
  API_KEY,
  USER_MANAGER,
  SCIM,
  LDAP,
  /** The account's end date. */
  EXPIRY,
  /** The account was deactivated on the server that it was imported from. */
  IMPORT,
  /** Kodama 0.4.0 or earlier deactivated the account, possibly for an administrator. */
  UNKNOWN;

  /**
   * Returns whether a reactivation by this party removes a source. User managers control end dates.
   */
  public boolean overrides(DeactivationSource source) {
    return switch (this) {
      case ADMIN, CLI, API_KEY -> true;
      case USER_MANAGER -> source == this || source == EXPIRY;
      case SCIM, LDAP, EXPIRY, IMPORT, UNKNOWN -> source == this;
    };
  }

  /** Reads the columns {@code deactivated} and {@code deactivated_by} of a user. */
  public static Set<DeactivationSource> read(ResultSet row) throws SQLException {
    Set<DeactivationSource> sources = EnumSet.noneOf(DeactivationSource.class);
    Array stored = row.getArray("deactivated_by");
    if (stored != null) {
      for (String name : (String[]) stored.getArray()) {
        sources.add(valueOf(name.toUpperCase(Locale.ROOT)));
      }
    } else if (row.getBoolean("deactivated")) {
      sources.add(UNKNOWN);
    }
    return sources;
  }
}
