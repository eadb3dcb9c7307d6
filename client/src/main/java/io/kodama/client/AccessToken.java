package io.kodama.client;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An access token for the WebSocket connection.
 *
 * @param expiresAt the expiry time, or null if unknown, in which case the token is renewed only
 *     when the server rejects it
 */
public record AccessToken(String value, @Nullable Instant expiresAt) {

  /** Omits the token to keep it out of logs. */
  @Override
  public String toString() {
    return "AccessToken[expiresAt=" + expiresAt + "]";
  }
}
