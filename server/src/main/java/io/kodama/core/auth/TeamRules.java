package io.kodama.core.auth;

import io.kodama.core.store.Actor;
import io.kodama.core.user.SettingsStore;
import io.kodama.platform.config.TeamChoices;
import io.kodama.platform.config.TeamConfig;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Resolves the server-wide settings. Configuration files and the environment take precedence over
 * administrators' choices, which take precedence over the defaults. Thread-safe and blocking.
 */
public final class TeamRules {

  private final SettingsStore store;
  private final TeamChoices fixed;
  private final InstantSource clock;
  private final List<Runnable> told = new CopyOnWriteArrayList<>();

  /**
   * @param fixed the values from configuration files and the environment
   */
  public TeamRules(SettingsStore store, TeamChoices fixed, InstantSource clock) {
    this.store = store;
    this.fixed = fixed;
    this.clock = clock;
  }

  public TeamConfig now() {
    return TeamConfig.DEFAULT.with(fixed.or(store.read()));
  }

  /**
   * Returns the settings that configuration files or the environment set, which administrators
   * cannot change.
   */
  public TeamChoices fixed() {
    return fixed;
  }

  /**
   * Stores the settings that are present. Fixed settings still take precedence for as long as they
   * are configured.
   */
  public void change(TeamChoices choices, Actor by) {
    store.change(choices, by, clock.instant());
    told.forEach(Runnable::run);
  }

  /**
   * Registers a listener for changes made in this process. It runs on the changing thread, before
   * the change returns. Changes in other processes are not reported.
   */
  public void whenChanged(Runnable listener) {
    told.add(listener);
  }
}
