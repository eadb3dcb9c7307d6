package io.kodama.core.rest;

import io.kodama.model.UserId;
import io.kodama.platform.config.Rate;
import io.kodama.platform.ratelimit.RateLimiter;
import io.kodama.platform.ratelimit.RateLimiter.Decision;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Enforces rate limits by throwing a {@link Problem}. Blocks briefly. */
public final class Limits {

  private static final Duration WAIT = Duration.ofSeconds(1);

  /** Message changes per user. */
  private static final Rate CHANGES = new Rate(100, Duration.ofSeconds(1), 500);

  /** Profile changes per user. Each is published to other users. */
  private static final Rate PROFILES = new Rate(1, Duration.ofSeconds(2), 30);

  /** Slash commands and button presses per user. Each causes a request to an integration. */
  private static final Rate PROGRAMS = Rate.perSecond(5, 30);

  private final RateLimiter limiter;
  private final Rate login;
  private final Rate rooms;
  private final Rate messages;

  public Limits(RateLimiter limiter, Rate login, Rate rooms, Rate messages) {
    this.limiter = limiter;
    this.login = login;
    this.rooms = rooms;
    this.messages = messages;
  }

  /** Counts a password attempt by a signed-in user. */
  public void passwordBy(UserId user) {
    take("password:" + user, login);
  }

  public void roomBy(UserId user) {
    take("rooms:" + user, rooms);
  }

  public void changeBy(UserId user) {
    take("changes:" + user, CHANGES);
  }

  public void programBy(UserId user) {
    take("programs:" + user, PROGRAMS);
  }

  public void profileBy(UserId user) {
    take("profiles:" + user, PROFILES);
  }

  /** Counts a message. Returns null if it may be sent now, otherwise the time to wait. */
  public @Nullable Duration messageBy(UserId user) {
    return switch (ask("messages:" + user, messages)) {
      case Decision.Allowed() -> null;
      case Decision.Limited(Duration retryAfter) -> retryAfter;
    };
  }

  private void take(String key, Rate rate) {
    switch (ask(key, rate)) {
      case Decision.Allowed() -> {}
      case Decision.Limited(Duration retryAfter) -> throw Problem.rateLimited(retryAfter);
    }
  }

  /** Tries to acquire one permit. */
  public Decision ask(String key, Rate rate) {
    return Waits.result(limiter.acquire(key, rate, 1), WAIT, "the rate limiter")
        .orElseGet(Decision.Allowed::new);
  }
}
