package io.kodama.core.rest;

import io.kodama.model.UserId;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Limits how much of a shared pool one user occupies at a time, so that the rest stays available to
 * other users. Thread-safe; never blocks.
 */
final class UserLimit {

  private static final Duration RETRY = Duration.ofSeconds(1);

  private final int max;
  private final String what;
  private final ConcurrentHashMap<UserId, Integer> inUse = new ConcurrentHashMap<>();

  /**
   * @param what the plural name of the counted resource, for the error message
   */
  UserLimit(int max, String what) {
    this.max = max;
    this.what = what;
  }

  /** One unit of the pool; close it exactly once. */
  interface Permit extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * Acquires a permit.
   *
   * @param user null for a caller that is not a user, which is not limited
   * @throws Problem 429 if the user already holds the maximum
   */
  Permit acquire(@Nullable UserId user) {
    if (user == null) {
      return () -> {};
    }
    Permit permit = () -> inUse.computeIfPresent(user, (_, count) -> count == 1 ? null : count - 1);
    if (inUse.merge(user, 1, Integer::sum) > max) {
      permit.close();
      throw Problem.rateLimited(
          "you already have %d %s in progress; wait for one to finish".formatted(max, what), RETRY);
    }
    return permit;
  }
}
