package io.kodama.feature.ldap;

import io.kodama.feature.groups.DirectoryGroups;
import io.kodama.feature.ldap.LdapConfig.LinkBy;
import io.kodama.feature.ldap.SyncReport.Problem;
import io.kodama.model.UserId;
import io.kodama.platform.db.SqlValues;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Pairs accounts whose entry no longer exists with new entries, as after a move to another
 * directory.
 */
final class RelinkPlan {
  final Map<UserId, DirectoryUser> successors = new HashMap<>();

  /** The entries that match an account. They get no new account, even if they cannot be linked. */
  final Set<String> claimedIds = new HashSet<>();

  RelinkPlan(
      List<DirectoryUser> entries,
      List<LinkedAccount> accounts,
      LinkBy by,
      Consumer<Problem> problems) {
    if (by == LinkBy.NONE) {
      return;
    }
    Set<String> present = entries.stream().map(DirectoryUser::id).collect(Collectors.toSet());
    Set<String> linked =
        accounts.stream().map(LinkedAccount::externalId).collect(Collectors.toSet());
    var orphans =
        accounts.stream()
            .filter(account -> !present.contains(account.externalId()))
            .collect(Collectors.groupingBy(account -> key(by, account.login(), account.email())));
    var added =
        entries.stream()
            .filter(entry -> entry.enabled() && entry.isComplete() && !linked.contains(entry.id()))
            .collect(Collectors.groupingBy(entry -> key(by, entry.login(), entry.email())));
    added.forEach(
        (key, candidates) -> {
          List<LinkedAccount> owners = orphans.get(key);
          if (!key.isEmpty() && owners != null) {
            pair(candidates, owners, problems);
          }
        });
  }

  private void pair(
      List<DirectoryUser> candidates, List<LinkedAccount> owners, Consumer<Problem> problems) {
    LinkedAccount owner = owners.getFirst();
    for (DirectoryUser entry : candidates) {
      claimedIds.add(entry.id());
      if (candidates.size() > 1 || owners.size() > 1) {
        problems.accept(
            new Problem(
                entry.dn(),
                "Skipped, because several entries or accounts match. Try another value of ldap.users.relink-by."));
      } else if (owner.admin()) {
        problems.accept(
            new Problem(
                entry.dn(),
                "Skipped, because %s is an administrator. Remove the role, relink, and grant it again."
                    .formatted(owner.username())));
      } else {
        successors.put(owner.id(), entry);
      }
    }
  }

  /**
   * Pairs the groups that lost their entry with new entries of the same name. Returns the stored
   * identifiers by the new ones.
   */
  static Map<String, String> pairGroups(
      List<GroupTree.ResolvedGroup> entries, List<DirectoryGroups.Entry> stored) {
    Map<String, String> added = new HashMap<>();
    entries.forEach(entry -> added.put(entry.id(), entry.name()));
    Map<String, List<String>> orphans = new HashMap<>();
    for (DirectoryGroups.Entry group : stored) {
      if (added.remove(group.externalId()) == null) {
        orphans.computeIfAbsent(group.name(), _ -> new ArrayList<>()).add(group.externalId());
      }
    }
    Map<String, String> pairs = new HashMap<>();
    added.forEach(
        (id, name) -> {
          List<String> owners = orphans.getOrDefault(name, List.of());
          if (owners.size() == 1 && Collections.frequency(added.values(), name) == 1) {
            pairs.put(id, owners.getFirst());
          }
        });
    return pairs;
  }

  private static String key(LinkBy by, String login, @Nullable String email) {
    return SqlValues.nameKey(by == LinkBy.USERNAME ? login : Objects.requireNonNullElse(email, ""));
  }
}
