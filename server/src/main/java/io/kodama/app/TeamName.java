package io.kodama.app;

import io.kodama.core.auth.TeamRules;
import io.kodama.platform.runtime.PeriodicTask;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Tells what administrators call the server, so that nobody who asks for the page waits for the
 * database: at once what is changed in this process, and within ten seconds what another one of a
 * cluster changes. Makes a virtual thread.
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

  /** One after the other, so that what was read last is told last. */
  private synchronized void tell() {
    told.accept(rules.now().name());
  }

  @Override
  public void close() {
    telling.close();
  }
}
