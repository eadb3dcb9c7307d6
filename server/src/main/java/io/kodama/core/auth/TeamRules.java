package io.kodama.core.auth;

import io.kodama.core.store.Actor;
import io.kodama.core.user.SettingsStore;
import io.kodama.platform.config.TeamChoices;
import io.kodama.platform.config.TeamConfig;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * What holds for everybody on this server: what its files and environment say, else what
 * administrators chose, else the default. Thread-safe; blocks.
 */
public final class TeamRules {

  private final SettingsStore store;
  private final TeamChoices fixed;
  private final InstantSource clock;
  private final List<Runnable> told = new CopyOnWriteArrayList<>();

  /**
   * @param fixed what files and environment say
   */
  public TeamRules(SettingsStore store, TeamChoices fixed, InstantSource clock) {
    this.store = store;
    this.fixed = fixed;
    this.clock = clock;
  }

  public TeamConfig now() {
    return TeamConfig.DEFAULT.with(fixed.or(store.read()));
  }

  /** What administrators cannot change, because files or environment say it. */
  public TeamChoices fixed() {
    return fixed;
  }

  /** Chooses what is not empty. What is fixed holds all the same, until it is not any more. */
  public void change(TeamChoices choices, Actor by) {
    store.change(choices, by, clock.instant());
    told.forEach(Runnable::run);
  }

  /**
   * Tells of each change that is made here, before who makes it has an answer and on their thread.
   * Of what other processes change nothing is heard.
   */
  public void whenChanged(Runnable listener) {
    told.add(listener);
  }
}
