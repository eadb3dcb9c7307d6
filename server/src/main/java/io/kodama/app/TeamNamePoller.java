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

  private final TeamSettingsService teamSettings;
  private final Consumer<String> listener;
  private final PeriodicTask pollTask;

  private TeamNamePoller(TeamSettingsService teamSettings, Consumer<String> listener) {
    this.teamSettings = teamSettings;
    this.listener = listener;
    pollTask = new PeriodicTask("team-name", POLL_INTERVAL, this::publish);
  }

  static TeamNamePoller start(Consumer<String> listener, TeamSettingsService teamSettings) {
    TeamNamePoller poller = new TeamNamePoller(teamSettings, listener);
    teamSettings.addChangeListener(poller::publish);
    poller.pollTask.start();
    return poller;
  }

  /** Synchronized, so that the name read last is published last. */
  private synchronized void publish() {
    listener.accept(teamSettings.current().name());
  }

  @Override
  public void close() {
    pollTask.close();
  }
}
