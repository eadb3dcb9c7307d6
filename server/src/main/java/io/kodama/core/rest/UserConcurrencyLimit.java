package io.kodama.core.rest;

import io.kodama.model.UserId;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Limits how much of a shared pool one user occupies at a time, so that the rest stays available to
 * other users. Thread-safe; never blocks.
 */
public final class UserConcurrencyLimit {

  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private final int max;
  private final String resourceName;
  private final ConcurrentHashMap<UserId, Integer> inUse = new ConcurrentHashMap<>();

  /**
   * @param resourceName the plural name of the counted resource, for the error message
   */
  public UserConcurrencyLimit(int max, String resourceName) {
    this.max = max;
    this.resourceName = resourceName;
  }

  /** One unit of the pool; close it exactly once. */
  public interface Permit extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * Acquires a permit.
   *
   * @param user null for a caller that is not a user, which is not limited
   * @throws ApiException 429 if the user already holds the maximum
   */
  public Permit acquire(@Nullable UserId user) {
    if (user == null) {
      return () -> {};
    }
    Permit permit = () -> inUse.computeIfPresent(user, (_, count) -> count == 1 ? null : count - 1);
    if (inUse.merge(user, 1, Integer::sum) > max) {
      permit.close();
      throw ApiException.rateLimited(
          "You already have %d %s in progress. Wait for one to finish."
              .formatted(max, resourceName),
          RETRY_AFTER);
    }
    return permit;
  }
}
