package io.kodama.core.auth;

import io.kodama.core.user.ApiKey;
import io.kodama.core.user.ApiKeyStore;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the creation and revocation of API keys. A command makes these changes in a separate
 * process, so the server polls for them.
 */
public final class ApiKeyMonitor {

  private static final Logger LOG = LoggerFactory.getLogger(ApiKeyMonitor.class);
  private static final Job JOB = Job.of("api-key-log", Duration.ofSeconds(10)).formerly("api-keys");

  private final ApiKeyStore store;
  private @Nullable Set<String> previous;

  public ApiKeyMonitor(ApiKeyStore store) {
    this.store = store;
  }

  /** Starts polling. Keys that already exist are not logged. */
  public void start(JobRunner jobs) {
    jobs.onChange(JOB, store.database().commitMonitor().changes("credentials"), this::poll);
  }

  /** Logs the changes since the previous poll. Must not be called concurrently. */
  public void poll() {
    Set<String> current =
        store.list().stream()
            .filter(key -> key.revokedAt() == null)
            .map(ApiKey::name)
            .collect(Collectors.toSet());
    if (previous != null) {
      difference(current, previous).forEach(name -> LOG.info("New API key {}", name));
      difference(previous, current).forEach(name -> LOG.info("Revoked API key {}", name));
    }
    previous = current;
  }

  private static Set<String> difference(Set<String> all, Set<String> excluded) {
    Set<String> rest = new HashSet<>(all);
    rest.removeAll(excluded);
    return rest;
  }
}
