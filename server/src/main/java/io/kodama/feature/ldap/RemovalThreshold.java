package io.kodama.feature.ldap;

import io.kodama.feature.groups.DirectoryGroups;
import io.kodama.model.UserId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Detects a sync that removes so much that a wrong filter or a lost permission is the likely cause.
 */
record RemovalThreshold(int maxPercent) {
  /** In a small team, a few departures exceed any percentage. */
  private static final int ALWAYS_ALLOWED = 5;

  /** A reorganization moves many members at once. */
  private static final int MIN_MEMBERSHIP_PERCENT = 50;

  /** Returns why the sync must stop, or empty if it may continue. */
  Optional<String> checkUsers(long deactivated, long active) {
    return check("deactivate", "users", deactivated, active, maxPercent);
  }

  /** Like {@link #checkUsers}. Ignores the memberships of deleted groups and of users who leave. */
  Optional<String> checkGroups(
      List<DirectoryGroups.Entry> stored,
      List<DirectoryGroups.Entry> planned,
      Set<UserId> leaving) {
    Map<String, Set<UserId>> plannedMembers =
        planned.stream()
            .collect(
                Collectors.toMap(
                    DirectoryGroups.Entry::externalId, DirectoryGroups.Entry::members));
    long deleted = 0;
    long memberships = 0;
    long lost = 0;
    for (DirectoryGroups.Entry group : stored) {
      Set<UserId> members = plannedMembers.get(group.externalId());
      if (members == null) {
        deleted++;
      } else {
        memberships += group.members().stream().filter(user -> !leaving.contains(user)).count();
        lost +=
            group.members().stream()
                .filter(user -> !leaving.contains(user) && !members.contains(user))
                .count();
      }
    }
    Optional<String> reason = check("delete", "groups", deleted, stored.size(), maxPercent);
    return reason.isPresent()
        ? reason
        : check(
            "remove",
            "group memberships",
            lost,
            memberships,
            Math.max(maxPercent, MIN_MEMBERSHIP_PERCENT));
  }

  private static Optional<String> check(
      String verb, String noun, long removed, long total, int percent) {
    boolean exceeded =
        (removed > 0 && removed == total)
            || (removed > ALWAYS_ALLOWED && removed * 100 > total * percent);
    return exceeded
        ? Optional.of(
            "The sync would %s %d of %d %s, so nothing was changed. Check the filters and the permissions of the service account. If the change is intended, force the sync."
                .formatted(verb, removed, total, noun))
        : Optional.empty();
  }
}
