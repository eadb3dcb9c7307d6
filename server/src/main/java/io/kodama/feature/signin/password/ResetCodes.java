package io.kodama.feature.signin.password;

import io.kodama.core.auth.Secrets;
import io.kodama.core.store.Actor;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Makes codes with which people who forgot their password choose another. Each is good once, for a
 * day. Thread-safe; blocks.
 */
public final class ResetCodes {

  private static final Duration LIFETIME = Duration.ofDays(1);

  private final ResetStore store;
  private final InstantSource clock;
  private final Secrets secrets = new Secrets();

  public ResetCodes(ResetStore store, InstantSource clock) {
    this.store = store;
    this.clock = clock;
  }

  /** The code is in the answer and nowhere else. Nothing for a user who does not exist. */
  public Optional<Made> make(UserId user, Actor by) {
    Instant now = clock.instant();
    String code = secrets.newCode();
    Instant expiresAt = now.plus(LIFETIME);
    return store.add(user, Secrets.hash(code), expiresAt, by, now)
        ? Optional.of(new Made(code, expiresAt))
        : Optional.empty();
  }

  /** A new code. */
  public record Made(String code, Instant expiresAt) {

    /** Without the code. */
    @Override
    public String toString() {
      return "Made[" + expiresAt + "]";
    }
  }
}
