package io.kodama.app;

import io.kodama.core.auth.TeamRules;
import io.kodama.platform.runtime.PeriodicTask;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Pushes the server's name to a listener, so that web app requests never wait for the database.
 * Changes in this process apply immediately, and changes on other nodes within ten seconds. Starts
 * a virtual thread.
 */
final class TeamName implements AutoCloseable {

  private static final Duration PERIOD = Duration.ofSeconds(10);

  private final TeamRules rules;
  private final Consumer<String> told;
  private final PeriodicTask telling;

  private TeamName(TeamRules rules, Consumer<String> told) {
    this.rules = rules;
    this.told = told;
    telling = new PeriodicTask("team-name", PERIOD, this::tell);
  }

  static TeamName tellTo(Consumer<String> told, TeamRules rules) {
    TeamName name = new TeamName(rules, told);
    rules.whenChanged(name::tell);
    name.telling.start();
    return name;
  }

  /** Synchronized, so that the name read last is published last. */
  private synchronized void tell() {
    told.accept(rules.now().name());
  }

  @Override
  public void close() {
    telling.close();
  }
}
