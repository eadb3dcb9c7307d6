package io.kodama.core.user;

import io.kodama.core.store.Right;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A stored API key, without its secret.
 *
 * @param revokedAt equal to {@code expiresAt} if the key was revoked because it expired
 */
public record ApiKey(
    long id,
    String name,
    Set<Right> rights,
    Instant createdAt,
    @Nullable Instant expiresAt,
    @Nullable Instant revokedAt) {

  /** Whether a key can be used, or why not. */
  public enum State {
    ACTIVE,
    EXPIRED,
    REVOKED
  }

  public State stateAt(Instant now) {
    if (revokedAt != null) {
      return revokedAt.equals(expiresAt) ? State.EXPIRED : State.REVOKED;
    }
    return expiresAt == null || now.isBefore(expiresAt) ? State.ACTIVE : State.EXPIRED;
  }

  /** Returns whether the key is not revoked yet, and expires at or before this time. */
  public boolean expiresBy(Instant time) {
    return revokedAt == null && stateAt(time) == State.EXPIRED;
  }

  /** Returns the key with an expiry that is at most this long after its creation. */
  public ApiKey limitedTo(Duration lifetime) {
    Instant limit = createdAt.plus(lifetime);
    return revokedAt != null || expiresBy(limit)
        ? this
        : new ApiKey(id, name, rights, createdAt, limit, null);
  }
}
