package io.kodama.app;

import io.kodama.core.auth.TeamSettingsService;
import io.kodama.platform.runtime.PeriodicTask;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Pushes the server's name to a listener, so that web app requests never wait for the database.
 * Changes in this process apply immediately, and changes on other nodes within ten seconds. Starts
 * a virtual thread.
 */
final class TeamNamePoller implements AutoCloseable {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  private final TeamSettingsService rules;
  private final Consumer<String> listener;
  private final PeriodicTask pollTask;

  private TeamNamePoller(TeamSettingsService rules, Consumer<String> listener) {
    this.rules = rules;
    this.listener = listener;
    pollTask = new PeriodicTask("team-name", POLL_INTERVAL, this::publish);
  }

  static TeamNamePoller start(Consumer<String> listener, TeamSettingsService rules) {
    TeamNamePoller poller = new TeamNamePoller(rules, listener);
    rules.addChangeListener(poller::publish);
    poller.pollTask.start();
    return poller;
  }

  /** Synchronized, so that the name read last is published last. */
  private synchronized void publish() {
    listener.accept(rules.current().name());
  }

  @Override
  public void close() {
    pollTask.close();
  }
}
