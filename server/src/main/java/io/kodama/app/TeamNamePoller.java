package io.kodama.app;

import io.kodama.core.feature.CoreServices;
import io.kodama.platform.jobs.Job;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Pushes the server's name to a listener, so that web app requests never wait for the database.
 * Changes in this process apply immediately, and changes on other nodes within ten seconds.
 */
record TeamNamePoller(CoreServices core, Consumer<String> listener) {

  private static final Job JOB = Job.of("team-name", Duration.ofSeconds(10));

  void start() {
    core.teamSettings().addChangeListener(this::publish);
    core.jobs().onChange(JOB, core.database().commitMonitor().commits(), this::publish);
  }

  /** Synchronized, so that the name read last is published last. */
  private synchronized void publish() {
    listener.accept(core.teamSettings().current().name());
  }
}
