package io.kodama.feature.ldap;

import io.kodama.core.store.ProfileField;
import io.kodama.core.user.Usernames;
import io.kodama.platform.db.SqlValues;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A user's entry in the directory.
 *
 * @param id empty if the entry has no usable identifier
 * @param login empty if the entry has no usable login
 * @param email null if the entry has no valid address
 * @param uids the names by which a posixGroup can list the entry
 * @param details the profile fields that have a value
 */
record DirectoryUser(
    String dn,
    String id,
    String login,
    String displayName,
    @Nullable String email,
    boolean enabled,
    List<String> uids,
    Map<ProfileField, String> details) {
  boolean isComplete() {
    return !id.isEmpty() && !login.isEmpty();
  }

  String loginKey() {
    return SqlValues.nameKey(login);
  }

  /** Returns the username that the entry gets if it is free, in lowercase. */
  String usernameKey() {
    return SqlValues.nameKey(Usernames.suggest(login));
  }

  /** Returns the address in lowercase, or an empty string. */
  String emailKey() {
    return email == null ? "" : email.toLowerCase(Locale.ROOT);
  }
}
