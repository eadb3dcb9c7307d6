package io.kodama.feature.importexport.exports;

import io.kodama.feature.importexport.exports.ExportStore.Account;
import io.kodama.feature.importexport.exports.Exporter.Scope;
import io.kodama.model.UserId;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The users that an export refers to. All formats read accounts through this class, which removes
 * the fields that the scope may not see. Not thread-safe.
 */
final class ExportedUsers {

  private final ExportStore store;
  private final Scope scope;
  private final Map<UserId, Account> known = new LinkedHashMap<>();

  ExportedUsers(ExportStore store, Scope scope) {
    this.store = store;
    this.scope = scope;
  }

  void load(Collection<UserId> users) {
    List<UserId> unknown = users.stream().filter(user -> !known.containsKey(user)).toList();
    if (!unknown.isEmpty()) {
      store.findAccounts(unknown).forEach(account -> known.put(account.userId(), visible(account)));
    }
  }

  /** A member's export omits email addresses, administrator roles and deactivation status. */
  private Account visible(Account account) {
    return scope != Scope.MEMBER
        ? account
        : publicAccount(account.userId(), account.username(), account.displayName());
  }

  private static Account publicAccount(UserId user, String username, String displayName) {
    return new Account(user, username, displayName, null, !username.isEmpty(), false, null);
  }

  Account get(UserId user) {
    Account account = known.get(user);
    if (account == null) {
      load(List.of(user));
      account = known.computeIfAbsent(user, id -> publicAccount(id, "", "—"));
    }
    return account;
  }

  List<Account> all() {
    return List.copyOf(known.values());
  }
}
