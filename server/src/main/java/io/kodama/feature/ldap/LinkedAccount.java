package io.kodama.feature.ldap;

import io.kodama.model.UserId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An account that the directory manages.
 *
 * @param suspended whether a sync, rather than an administrator, deactivated it
 * @param fallbackHash see {@link LdapSignIn}
 * @param hasEmail whether the entry had an address at the last sync
 */
record LinkedAccount(
    UserId id,
    String username,
    String displayName,
    @Nullable String email,
    boolean admin,
    boolean deactivated,
    @Nullable Instant expiresAt,
    String externalId,
    String login,
    boolean suspended,
    @Nullable String fallbackHash,
    boolean hasEmail) {
  boolean differsFrom(DirectoryUser entry) {
    return !login.equals(entry.login())
        || !displayName.equals(entry.displayName())
        || (entry.email() != null && !entry.email().equals(email))
        || (suspended && !deactivated);
  }

  boolean canBeReactivated(Instant now) {
    return deactivated && suspended && (expiresAt == null || expiresAt.isAfter(now));
  }

  /** Omits personal data and the hash. */
  @Override
  public String toString() {
    return "LinkedAccount[" + id + "]";
  }
}
