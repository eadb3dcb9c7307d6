package io.kodama.feature.signin;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The result of each provider's latest authentic logout token in this process. Thread-safe. */
public final class LogoutResults {

  /**
   * @param rejection the reason, or null if the token was accepted
   */
  public record Result(Instant at, @Nullable String rejection) {}

  private final Map<String, Result> latest = new ConcurrentHashMap<>();

  public void record(String provider, Instant at, @Nullable String rejection) {
    latest.put(provider, new Result(at, rejection));
  }

  public Optional<Result> find(String provider) {
    return Optional.ofNullable(latest.get(provider));
  }
}
