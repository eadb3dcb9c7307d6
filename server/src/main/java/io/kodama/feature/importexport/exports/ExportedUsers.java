package io.kodama.feature.importexport.exports;

import io.kodama.core.store.Profile;
import io.kodama.core.user.AccountAccess;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.importexport.exports.ExportStore.Account;
import io.kodama.model.UserId;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The users that an export refers to. All formats read accounts through this class, which removes
 * the users and fields that the viewer may not see. Not thread-safe.
 */
final class ExportedUsers {

  private final ExportDependencies ports;
  private final @Nullable UserId viewer;
  private final Map<UserId, Account> known = new LinkedHashMap<>();
  private final Map<UserId, Profile> visibleProfiles = new HashMap<>();

  /**
   * @param viewer the member that the export is for; null for an administrator's export
   */
  ExportedUsers(ExportDependencies ports, @Nullable UserId viewer) {
    this.ports = ports;
    this.viewer = viewer;
  }

  /** Loads users. One who is hidden from the viewer is anonymous, like a deleted user. */
  void load(Collection<UserId> users) {
    List<UserId> unknown = users.stream().filter(user -> !known.containsKey(user)).toList();
    if (unknown.isEmpty()) {
      return;
    }
    if (viewer == null) {
      ports
          .exports()
          .findAccounts(unknown)
          .forEach(account -> known.put(account.userId(), account));
    } else {
      for (UserProfile found : ports.visibility().findProfiles(viewer, unknown)) {
        User user = found.user();
        visibleProfiles.put(user.userId(), found.profile());
        known.put(
            user.userId(),
            publicAccount(
                user.userId(), user.username(), user.displayName(), found.profile().guest()));
      }
    }
    unknown.forEach(user -> known.computeIfAbsent(user, id -> publicAccount(id, "", "—", false)));
  }

  /** Omits the email address, administrator role, deactivation status and end date. */
  private static Account publicAccount(
      UserId user, String username, String displayName, boolean guest) {
    AccountAccess access = new AccountAccess(guest, null);
    return new Account(
        user, username, displayName, null, !username.isEmpty(), false, false, null, access);
  }

  Account get(UserId user) {
    if (!known.containsKey(user)) {
      load(List.of(user));
    }
    return Objects.requireNonNull(known.get(user));
  }

  List<Account> all() {
    return List.copyOf(known.values());
  }

  /** Returns the profiles of the loaded users, except those that are hidden from the viewer. */
  Map<UserId, Profile> profiles() {
    return viewer == null ? ports.profiles().findProfiles(known.keySet()) : visibleProfiles;
  }
}
