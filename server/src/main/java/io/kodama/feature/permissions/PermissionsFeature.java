package io.kodama.feature.permissions;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.core.permissions.Audience;
import io.kodama.core.permissions.PermissionHolderStore;
import io.kodama.core.permissions.PermissionSettings;
import io.kodama.core.permissions.TeamPermission;
import io.kodama.core.rest.ApiException;
import io.kodama.platform.config.TeamConfig.PermittedUsers;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The permission table. Administrators change it as runtime settings, so it has no routes. */
public record PermissionsFeature(CoreServices core) implements Feature {
  @Override
  public void registerRoutes(ApiContext api) {
    core.settings().onChange(PermissionSettings.GROUP, _ -> core.permissions().refresh());
    core.settings().guard(PermissionSettings.GROUP, (before, after, _) -> validate(before, after));
    core.permissions().start(core.jobs());
  }

  private void validate(Map<TeamPermission, Audience> before, Map<TeamPermission, Audience> after) {
    after.forEach(
        (permission, audience) -> {
          if (!audience.equals(before.get(permission))) {
            requireUnlocked(permission, audience);
            requireNewGroupsExist(
                permission, before.getOrDefault(permission, Audience.NOBODY), audience);
          }
        });
  }

  private void requireUnlocked(TeamPermission permission, Audience audience) {
    PermittedUsers fixed = core.teamSettings().fixed().invites().orElse(null);
    boolean locked =
        switch (permission) {
          case INVITE_MEMBERS -> fixed != null;
          case INVITE_GUESTS -> fixed == PermittedUsers.ADMINS && audience.exceedsAdmins();
          default -> false;
        };
    if (locked) {
      throw ApiException.invalid(
          permission.key()
              + ": locked by team.invites in the server's configuration; remove it there");
    }
  }

  private void requireNewGroupsExist(TeamPermission permission, Audience before, Audience after) {
    Set<Long> unknown = new TreeSet<>(after.groups());
    unknown.removeAll(before.groups());
    unknown.removeAll(new PermissionHolderStore(core.database()).listMembers(unknown).keySet());
    if (!unknown.isEmpty()) {
      throw ApiException.invalid(permission.key() + ": unknown group IDs " + unknown);
    }
  }
}
