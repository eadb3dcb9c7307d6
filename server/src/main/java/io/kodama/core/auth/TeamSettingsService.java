package io.kodama.core.auth;

import io.kodama.core.permissions.TeamPermissions;
import io.kodama.core.store.Actor;
import io.kodama.core.user.MeetingUrlTemplate;
import io.kodama.core.user.TeamSettingsStore;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.config.TeamOverrides;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * Resolves the server-wide settings. Configuration files and the environment take precedence over
 * administrators' choices, which take precedence over the defaults. Thread-safe and blocking.
 */
public final class TeamSettingsService {

  private final TeamSettingsStore store;
  private final TeamOverrides fixed;
  private final TeamPermissions permissions;
  private final InstantSource clock;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  /**
   * @param fixed the values from configuration files and the environment
   */
  public TeamSettingsService(
      TeamSettingsStore store, TeamOverrides fixed, Supplier<Config> config, InstantSource clock) {
    this.store = store;
    this.fixed = fixed;
    this.permissions = new TeamPermissions(config, fixed, store.database());
    this.clock = clock;
  }

  public TeamConfig current() {
    return resolve(store.read());
  }

  /** Returns the effective settings for the administrators' stored choices. */
  public TeamConfig resolve(TeamOverrides stored) {
    TeamConfig chosen = TeamConfig.DEFAULT.with(fixed.or(stored));
    return chosen.withInvites(permissions.effectiveInvites(chosen.invites()));
  }

  public TeamPermissions permissions() {
    return permissions;
  }

  /** Returns the template for links to external meetings, if an administrator has set one. */
  public Optional<MeetingUrlTemplate> meetingUrlTemplate() {
    return store.findMeetingUrlTemplate();
  }

  /**
   * Returns the settings that configuration files or the environment set, which administrators
   * cannot change.
   */
  public TeamOverrides fixed() {
    return fixed;
  }

  /**
   * Stores the settings that are present. Fixed settings still take precedence for as long as they
   * are configured.
   */
  public void update(TeamOverrides choices, Actor actor) {
    store.update(choices, actor, clock.instant());
    listeners.forEach(Runnable::run);
  }

  /**
   * Registers a listener for changes made in this process. It runs on the changing thread, before
   * the change returns. Changes in other processes are not reported.
   */
  public void addChangeListener(Runnable listener) {
    listeners.add(listener);
  }
}
