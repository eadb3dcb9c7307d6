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
public final class ApiKeyWatch implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ApiKeyWatch.class);
  private static final Duration PERIOD = Duration.ofSeconds(10);

  private final TokenStore store;
  private @Nullable Set<String> before;
  private final PeriodicTask looking = new PeriodicTask("api-keys", PERIOD, this::look);

  public ApiKeyWatch(TokenStore store) {
    this.store = store;
  }

  /** Starts polling. Keys that already exist are not logged. */
  public void start() {
    looking.start();
  }

  @Override
  public void close() {
    looking.close();
  }

  /** Logs the changes since the previous poll. Must not be called concurrently. */
  public void look() {
    Set<String> now =
        store.apiKeys().stream()
            .filter(key -> key.revokedAt().isEmpty())
            .map(TokenStore.ApiKey::name)
            .collect(Collectors.toSet());
    if (before != null) {
      without(now, before).forEach(name -> LOG.info("new API key {}", name));
      without(before, now).forEach(name -> LOG.info("revoked API key {}", name));
    }
    before = now;
  }

  private static Set<String> without(Set<String> all, Set<String> some) {
    Set<String> rest = new HashSet<>(all);
    rest.removeAll(some);
    return rest;
  }
}
