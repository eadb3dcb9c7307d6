package io.kodama.core.permissions;

import static io.kodama.core.permissions.TeamPermission.CONNECT_ASSISTANTS;
import static io.kodama.core.permissions.TeamPermission.INVITE_GUESTS;
import static io.kodama.core.permissions.TeamPermission.INVITE_MEMBERS;

import io.kodama.model.UserId;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.config.TeamConfig.PermittedUsers;
import io.kodama.platform.config.TeamOverrides;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides from memory who has each {@link TeamPermission}. Thread-safe; only {@link #start} and
 * {@link #refresh} block. A group that is deleted or not loaded yet has no members.
 */
public final class TeamPermissions {
  private static final Job JOB = Job.delayed("permission-holders", Duration.ofMillis(500));
  private static final String TOPIC = "permission_holders";

  private final Supplier<Config> config;
  private final PermissionHolderStore store;
  private final boolean onlyAdminsInvite;
  private volatile Map<Long, Set<UserId>> groupMembers = Map.of();

  /** Loaded only while assistants are restricted. Other requests know the caller's role. */
  private volatile Set<UserId> admins = Set.of();

  /**
   * Creates the table. A fixed {@code team.invites} of {@code admins} limits both invitation
   * permissions.
   */
  public TeamPermissions(Supplier<Config> config, TeamOverrides fixed, Database database) {
    this.config = config;
    this.store = new PermissionHolderStore(database);
    this.onlyAdminsInvite = fixed.invites().equals(Optional.of(PermittedUsers.ADMINS));
  }

  /** Loads the members of the chosen groups, and follows their changes. */
  public void start(JobRunner jobs) {
    load();
    jobs.onChange(JOB, store.database().commitMonitor().changes(TOPIC), this::load);
  }

  /** Applies a committed change of the table or a group now. If that fails, the job does. */
  public void refresh() {
    try {
      load();
    } catch (StoreUnavailableException e) {
      store.database().commitMonitor().changes(TOPIC).signal();
    }
  }

  private synchronized void load() {
    Map<TeamPermission, Audience> table = table();
    groupMembers =
        store.listMembers(
            table.values().stream()
                .flatMap(audience -> audience.groups().stream())
                .collect(Collectors.toSet()));
    admins =
        Audience.EVERYONE.equals(table.get(CONNECT_ASSISTANTS)) ? Set.of() : store.listAdmins();
  }

  /** Returns all permissions of a user. */
  public Set<TeamPermission> of(Grantee user, TeamConfig team) {
    return select(permission -> has(user, permission, audience(permission, team.invites())));
  }

  /**
   * Returns a user's permissions other than those for invitations, which depend on the team
   * settings.
   */
  public Set<TeamPermission> exceptInvitations(Grantee user) {
    return select(
        permission ->
            !permission.isInvitation()
                && has(user, permission, table().getOrDefault(permission, Audience.NOBODY)));
  }

  /** Whether the assistants that a user has connected may work. */
  public boolean allowsAssistantsOf(UserId user) {
    return exceptInvitations(new Grantee(user, admins.contains(user), false))
        .contains(CONNECT_ASSISTANTS);
  }

  /** Whether {@code auth.admins} lists this username. */
  public boolean isAppointedAdmin(String username) {
    return config.get().auth().admins().stream()
        .map(SqlValues::nameKey)
        .anyMatch(SqlValues.nameKey(username)::equals);
  }

  /** Returns the value of {@code team.invites} that describes the table. */
  public PermittedUsers effectiveInvites(PermittedUsers chosen) {
    return audience(INVITE_MEMBERS, chosen).everyone()
        ? PermittedUsers.MEMBERS
        : PermittedUsers.ADMINS;
  }

  /**
   * Returns the change of the runtime settings that removes the values that contradict a new {@code
   * team.invites}.
   */
  public Map<String, @Nullable String> removalsFor(PermittedUsers invites) {
    Map<String, @Nullable String> removals = new HashMap<>();
    table()
        .forEach(
            (permission, audience) -> {
              boolean contradicts =
                  invites == PermittedUsers.ADMINS
                      ? permission.isInvitation() && audience.exceedsAdmins()
                      : permission == INVITE_MEMBERS && !audience.everyone();
              if (contradicts) {
                removals.put(permission.key(), null);
              }
            });
    return removals;
  }

  private Audience audience(TeamPermission permission, PermittedUsers invites) {
    Audience chosen = table().get(permission);
    if (chosen != null) {
      return onlyAdminsInvite && permission.isInvitation() && chosen.exceedsAdmins()
          ? Audience.ADMINS
          : chosen;
    }
    if (permission == INVITE_GUESTS) {
      return audience(INVITE_MEMBERS, invites);
    }
    return invites == PermittedUsers.MEMBERS ? Audience.EVERYONE : Audience.ADMINS;
  }

  private boolean has(Grantee user, TeamPermission permission, Audience audience) {
    boolean hasRole = user.admin() || (user.userManager() && permission.isInvitation());
    return audience.everyone()
        || (audience.admins() && hasRole)
        || audience.groups().stream()
            .anyMatch(group -> groupMembers.getOrDefault(group, Set.of()).contains(user.userId()));
  }

  private Map<TeamPermission, Audience> table() {
    return config.get().get(PermissionSettings.GROUP);
  }

  private static Set<TeamPermission> select(Predicate<TeamPermission> granted) {
    Set<TeamPermission> permissions = EnumSet.allOf(TeamPermission.class);
    permissions.removeIf(granted.negate());
    return permissions;
  }
}
