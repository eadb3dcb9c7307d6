package io.kodama.feature.signin.password;

import io.kodama.core.auth.Secrets;
import io.kodama.core.store.Actor;
import io.kodama.feature.signin.policy.PolicyViolation;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Creates password reset codes. Each is valid for one use within a day. Thread-safe and blocking.
 */
public final class PasswordResetCodes {

  private static final Duration LIFETIME = Duration.ofDays(1);

  private final PasswordResetStore store;
  private final InstantSource clock;
  private final Predicate<UserId> eligible;
  private final Secrets secrets = new Secrets();

  public PasswordResetCodes(PasswordResetStore store, InstantSource clock) {
    this(store, clock, _ -> true);
  }

  /** Creates codes only for eligible users. */
  public PasswordResetCodes(
      PasswordResetStore store, InstantSource clock, Predicate<UserId> eligible) {
    this.eligible = eligible;
    this.store = store;
    this.clock = clock;
  }

  /**
   * Creates a code, which is returned only here. Returns empty if the user does not exist or is not
   * eligible.
   */
  public Optional<Created> create(UserId user, Actor actor) {
    Instant now = clock.instant();
    String code = secrets.newCode();
    Instant expiresAt = now.plus(LIFETIME);
    return eligible.test(user) && store.add(user, Secrets.hash(code), expiresAt, actor, now)
        ? Optional.of(new Created(code, expiresAt))
        : Optional.empty();
  }

  /** Throws if the user must use single sign-on. */
  public void requireEligible(UserId user) {
    if (!eligible.test(user)) {
      throw PolicyViolation.SSO_ONLY.toException();
    }
  }

  /** A new code. */
  public record Created(String code, Instant expiresAt) {

    /** Omits the code. */
    @Override
    public String toString() {
      return "Created[" + expiresAt + "]";
    }
  }
}
