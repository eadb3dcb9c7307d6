package io.kodama.feature.ldap;

import io.kodama.feature.ldap.LdapAccountStore.LocalAccount;
import io.kodama.feature.ldap.LdapConfig.LinkBy;
import io.kodama.feature.ldap.SyncReport.Problem;
import io.kodama.model.UserId;
import io.kodama.platform.db.SqlValues;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The changes that make the accounts match the directory's entries. Planning writes nothing. */
final class UserPlan {
  /** An account and its entry. The username changes only if the login did. */
  record Match(UserId id, String username, DirectoryUser entry, boolean loginChanged) {
    boolean needsNewUsername() {
      return loginChanged && !entry.usernameKey().equals(SqlValues.nameKey(username));
    }
  }

  final List<DirectoryUser> create = new ArrayList<>();
  final List<Match> link = new ArrayList<>();
  final List<Match> update = new ArrayList<>();

  /** Accounts whose entry has a new identifier. */
  final List<Match> relink = new ArrayList<>();

  /** The updated accounts that lose their email address. */
  final Set<UserId> clearEmail = new HashSet<>();

  /** Unchanged accounts whose address is not yet recorded as the directory's. */
  final List<UserId> markEmail = new ArrayList<>();

  final List<LinkedAccount> deactivate = new ArrayList<>();
  final List<LinkedAccount> reactivate = new ArrayList<>();

  /** Accounts that another party has deactivated, and whose entry is now disabled too. */
  final List<LinkedAccount> addSource = new ArrayList<>();

  /** Accounts whose entry is enabled again, but which another party keeps deactivated. */
  final List<LinkedAccount> removeSource = new ArrayList<>();

  /** Accounts with a fallback hash that are no longer enabled administrators. */
  final List<UserId> clearFallback = new ArrayList<>();

  /**
   * The number of active accounts without an enabled entry, including a last administrator who is
   * spared.
   */
  final int departures;

  private final Consumer<Problem> problems;
  private final Set<String> duplicateIds;
  private final Set<String> duplicateLogins;
  private final Set<String> duplicateEmails;
  private final Set<String> emails;

  /** Plans the changes. An account without an entry counts as removed from the directory. */
  UserPlan(
      List<DirectoryUser> entries,
      List<LinkedAccount> accounts,
      LdapAccountStore store,
      LdapConfig.Sync settings,
      Instant now,
      Consumer<Problem> problems) {
    this.problems = problems;
    List<DirectoryUser> enabled = entries.stream().filter(DirectoryUser::enabled).toList();
    duplicateIds =
        reportDuplicates(
            enabled, DirectoryUser::id, "Skipped, because another entry has the same identifier.");
    duplicateLogins =
        reportDuplicates(
            enabled,
            DirectoryUser::loginKey,
            "Another entry has the same login. Each user must sign in with their Kodama username or email address.");
    duplicateEmails =
        reportDuplicates(
            enabled,
            DirectoryUser::emailKey,
            "Another entry has the same email address, so it cannot be used to sign in or to link an account.");
    emails = enabled.stream().map(DirectoryUser::emailKey).collect(Collectors.toSet());
    Map<String, DirectoryUser> unmatched = new LinkedHashMap<>();
    enabled.forEach(entry -> unmatched.put(entry.id(), entry));
    Set<String> unidentified =
        enabled.stream()
            .filter(entry -> entry.id().isEmpty())
            .map(DirectoryUser::login)
            .collect(Collectors.toSet());
    RelinkPlan moved = new RelinkPlan(entries, accounts, settings.relinkBy(), problems);
    unmatched.keySet().removeAll(moved.claimedIds);
    for (LinkedAccount account : accounts) {
      DirectoryUser successor = moved.successors.get(account.id());
      if (successor != null && isUsable(successor)) {
        relink.add(new Match(account.id(), account.username(), successor, false));
        planExisting(account, successor, now);
      } else if (unmatched.containsKey(account.externalId())
          || !unidentified.contains(account.login())) {
        planExisting(account, unmatched.remove(account.externalId()), now);
      }
    }
    List<DirectoryUser> added = unmatched.values().stream().filter(this::isUsable).toList();
    planNew(added, store.findUnlinked(added), settings.linkBy());
    departures = deactivate.size();
    if (deactivate.stream().anyMatch(LinkedAccount::admin)) {
      spareLastAdmin(store.listAdmins());
    }
  }

  SyncReport.UserCounts counts() {
    return new SyncReport.UserCounts(
        create.size(),
        (int)
            Stream.of(link, relink, update).flatMap(List::stream).map(Match::id).distinct().count(),
        deactivate.size(),
        reactivate.size());
  }

  /** Returns one line for each change, with those that most need a review first. */
  List<String> describe() {
    List<String> lines = new ArrayList<>();
    deactivate.forEach(account -> lines.add("Deactivate user " + account.username()));
    link.forEach(
        match ->
            lines.add("Link user " + match.username() + " to the login " + match.entry().login()));
    relink.forEach(
        match -> lines.add("Relink user " + match.username() + " to " + match.entry().dn()));
    reactivate.forEach(account -> lines.add("Reactivate user " + account.username()));
    update.forEach(
        match ->
            lines.add(
                match.loginChanged()
                    ? "Rename user " + match.username() + " to " + match.entry().login()
                    : "Update user " + match.username()));
    create.forEach(entry -> lines.add("Create user " + entry.login()));
    return lines;
  }

  private boolean isUsable(DirectoryUser entry) {
    return entry.isComplete() && !duplicateIds.contains(entry.id());
  }

  private void planExisting(LinkedAccount account, @Nullable DirectoryUser entry, Instant now) {
    if (account.fallbackHash() != null && (entry == null || !account.admin())) {
      clearFallback.add(account.id());
    }
    if (entry == null) {
      if (!account.deactivated()) {
        deactivate.add(account);
      } else if (!account.suspended()) {
        addSource.add(account);
      }
    } else if (isUsable(entry)) {
      if (account.canEndSuspension(now)) {
        (account.hasSeveralSources() ? removeSource : reactivate).add(account);
      }
      // An address that an administrator gave to the account stays, unless another entry has it.
      String email = account.email();
      if (entry.email() == null
          && (account.hasEmail()
              || (email != null && emails.contains(email.toLowerCase(Locale.ROOT))))) {
        clearEmail.add(account.id());
      }
      if (account.differsFrom(entry) || clearEmail.contains(account.id())) {
        update.add(
            new Match(
                account.id(), account.username(), entry, !account.login().equals(entry.login())));
      } else if (entry.email() != null && !account.hasEmail()) {
        markEmail.add(account.id());
      }
    }
  }

  /**
   * An entry that may be the owner of a local account is linked or skipped, because two accounts
   * cannot be merged later.
   */
  private void planNew(List<DirectoryUser> entries, List<LocalAccount> locals, LinkBy linkBy) {
    var byName =
        locals.stream()
            .collect(Collectors.groupingBy(local -> SqlValues.nameKey(local.username())));
    var byEmail =
        locals.stream()
            .filter(local -> !local.emailKey().isEmpty())
            .collect(Collectors.groupingBy(LocalAccount::emailKey));
    for (DirectoryUser entry : entries) {
      List<LocalAccount> sameEmail = byEmail.getOrDefault(entry.emailKey(), List.of());
      List<LocalAccount> candidates =
          switch (linkBy) {
            case NONE -> List.of();
            case EMAIL -> duplicateEmails.contains(entry.emailKey()) ? List.of() : sameEmail;
            case USERNAME ->
                duplicateLogins.contains(entry.loginKey())
                    ? List.of()
                    : byName.getOrDefault(entry.loginKey(), List.of());
          };
      if (linkBy == LinkBy.USERNAME && candidates.stream().anyMatch(LocalAccount::selfRenamed)) {
        problems.accept(
            new Problem(
                entry.dn(),
                "Skipped, because a local user has changed their username to this login. Link the account by email, or rename it."));
        continue;
      }
      if (candidates.size() == 1 && !candidates.getFirst().admin()) {
        link.add(
            new Match(candidates.getFirst().id(), candidates.getFirst().username(), entry, false));
        continue;
      }
      Stream<LocalAccount> sameName =
          byName.getOrDefault(entry.usernameKey(), List.of()).stream()
              .filter(local -> local.emailKey().isEmpty() || entry.email() == null);
      Stream.concat(sameEmail.stream(), sameName)
          .findFirst()
          .ifPresentOrElse(local -> reportConflict(entry, local), () -> create.add(entry));
    }
  }

  private void reportConflict(DirectoryUser entry, LocalAccount local) {
    String advice =
        local.admin()
            ? "Administrators are never linked; remove the role first."
            : "To link them, set ldap.users.link-by to a value that only these two share.";
    problems.accept(
        new Problem(
            entry.dn(),
            "Skipped, because the local account %s has the same username or email address. %s If they are different people, give them different email addresses."
                .formatted(local.username(), advice)));
  }

  private void spareLastAdmin(List<UserId> admins) {
    Map<UserId, LinkedAccount> leaving =
        deactivate.stream().collect(Collectors.toMap(LinkedAccount::id, account -> account));
    if (!admins.isEmpty() && leaving.keySet().containsAll(admins)) {
      LinkedAccount spared = Objects.requireNonNull(leaving.get(admins.getFirst()));
      deactivate.remove(spared);
      problems.accept(
          new Problem(
              spared.login(),
              "The entry is disabled or removed, but its account is the last administrator and stays active. Make another user an administrator."));
    }
  }

  private Set<String> reportDuplicates(
      List<DirectoryUser> entries, Function<DirectoryUser, String> key, String detail) {
    Set<String> seen = new HashSet<>();
    Set<String> duplicates =
        entries.stream()
            .map(key)
            .filter(value -> !value.isEmpty() && !seen.add(value))
            .collect(Collectors.toSet());
    entries.stream()
        .filter(entry -> duplicates.contains(key.apply(entry)))
        .forEach(entry -> problems.accept(new Problem(entry.dn(), detail)));
    return duplicates;
  }
}
