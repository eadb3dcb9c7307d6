package io.kodama.core.auth;

import io.kodama.core.user.TokenStore;
import io.kodama.platform.runtime.PeriodicTask;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the creation and revocation of API keys. A command makes these changes in a separate
 * process, so the server polls for them on one virtual thread.
 */
public final class ApiKeyMonitor implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ApiKeyMonitor.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  private final TokenStore store;
  private @Nullable Set<String> previous;
  private final PeriodicTask pollTask = new PeriodicTask("api-keys", POLL_INTERVAL, this::poll);

  public ApiKeyMonitor(TokenStore store) {
    this.store = store;
  }

  /** Starts polling. Keys that already exist are not logged. */
  public void start() {
    pollTask.start();
  }

  @Override
  public void close() {
    pollTask.close();
  }

  /** Logs the changes since the previous poll. Must not be called concurrently. */
  public void poll() {
    Set<String> current =
        store.listApiKeys().stream()
            .filter(key -> key.revokedAt().isEmpty())
            .map(TokenStore.ApiKey::name)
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
