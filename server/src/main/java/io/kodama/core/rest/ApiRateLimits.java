package io.kodama.core.rest;

import io.kodama.model.UserId;
import io.kodama.platform.config.Rate;
import io.kodama.platform.ratelimit.RateLimiter;
import io.kodama.platform.ratelimit.RateLimiter.Decision;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Enforces rate limits by throwing a {@link ApiException}. Blocks briefly. */
public record ApiRateLimits(RateLimiter limiter, Rate login, Rate rooms, Rate messages) {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** Message changes per user. */
  private static final Rate MESSAGE_CHANGE_RATE = new Rate(100, Duration.ofSeconds(1), 500);

  /** Profile changes per user. Each is published to other users. */
  private static final Rate PROFILE_CHANGE_RATE = new Rate(1, Duration.ofSeconds(2), 30);

  /** Slash commands and button presses per user. Each causes a request to an integration. */
  private static final Rate BOT_INTERACTION_RATE = Rate.perSecond(5, 30);

  /** Calls that a user starts or joins. Each is published to the room, and may ring its members. */
  private static final Rate CALL_JOIN_RATE = Rate.perSecond(1, 120);

  /** Counts a password attempt by a signed-in user. */
  public void checkPasswordAttempt(UserId user) {
    acquireOrThrow("password:" + user, login);
  }

  public void checkRoomCreation(UserId user) {
    acquireOrThrow("rooms:" + user, rooms);
  }

  public void checkMessageChange(UserId user) {
    acquireOrThrow("changes:" + user, MESSAGE_CHANGE_RATE);
  }

  public void checkBotInteraction(UserId user) {
    acquireOrThrow("programs:" + user, BOT_INTERACTION_RATE);
  }

  public void checkCallJoin(UserId user) {
    acquireOrThrow("calls:" + user, CALL_JOIN_RATE);
  }

  public void checkProfileChange(UserId user) {
    acquireOrThrow("profiles:" + user, PROFILE_CHANGE_RATE);
  }

  /** Counts a message. Returns null if it may be sent now, otherwise the time to wait. */
  public @Nullable Duration tryAcquireMessage(UserId user) {
    return switch (tryAcquire("messages:" + user, messages)) {
      case Decision.Allowed() -> null;
      case Decision.Limited(Duration retryAfter) -> retryAfter;
    };
  }

  public void acquireOrThrow(String key, Rate rate) {
    switch (tryAcquire(key, rate)) {
      case Decision.Allowed() -> {}
      case Decision.Limited(Duration retryAfter) -> throw ApiException.rateLimited(retryAfter);
    }
  }

  /** Tries to acquire one permit. */
  public Decision tryAcquire(String key, Rate rate) {
    return TimedWaits.await(limiter.acquire(key, rate, 1), TIMEOUT, "Rate limit check")
        .orElseGet(Decision.Allowed::new);
  }
}
