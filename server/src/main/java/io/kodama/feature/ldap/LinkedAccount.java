package io.kodama.feature.ldap;

import io.kodama.core.store.ProfileField;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An account that the directory manages.
 *
 * @param suspended whether the directory is a source of its deactivation
 * @param hasSeveralSources whether its deactivation has more than one source
 * @param fallbackHash see {@link LdapSignIn}
 * @param hasEmail whether the entry had an address at the last sync
 * @param jobTitle null unless the value is from the directory, like the department and phone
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
    boolean hasSeveralSources,
    @Nullable String fallbackHash,
    boolean hasEmail,
    @Nullable String jobTitle,
    @Nullable String department,
    @Nullable String phone) {
  boolean differsFrom(DirectoryUser entry) {
    return !login.equals(entry.login())
        || !displayName.equals(entry.displayName())
        || !Objects.equals(jobTitle, entry.details().get(ProfileField.JOB_TITLE))
        || !Objects.equals(department, entry.details().get(ProfileField.DEPARTMENT))
        || !Objects.equals(phone, entry.details().get(ProfileField.PHONE))
        || (entry.email() != null && !entry.email().equals(email));
  }

  boolean canEndSuspension(Instant now) {
    return suspended && (expiresAt == null || expiresAt.isAfter(now));
  }

  /** Omits personal data and the hash. */
  @Override
  public String toString() {
    return "LinkedAccount[" + id + "]";
  }
}
