package io.kodama.core.rest;

import io.kodama.model.UserId;
import io.kodama.platform.config.Rate;
import io.kodama.platform.ratelimit.RateLimiter;
import io.kodama.platform.ratelimit.RateLimiter.Decision;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Holds back who is too fast, by throwing the {@link Problem} to answer. Blocks for a moment. */
public final class Limits {

  private static final Duration WAIT = Duration.ofSeconds(1);

  /** Changes of messages by one person. */
  private static final Rate CHANGES = new Rate(100, Duration.ofSeconds(1), 500);

  /** Changes of one's own profile, of which everybody hears. */
  private static final Rate PROFILES = new Rate(1, Duration.ofSeconds(2), 30);

  /** Commands and buttons of one person: each has another program called. */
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

  /** One guess of the password of a user who is signed in. */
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

  /** Counts a message; null when it may be sent now, otherwise how long until it may. */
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

  /** Takes one permit. */
  public Decision ask(String key, Rate rate) {
    return Waits.result(limiter.acquire(key, rate, 1), WAIT, "the rate limiter")
        .orElseGet(Decision.Allowed::new);
  }
}
