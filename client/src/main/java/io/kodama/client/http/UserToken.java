package io.kodama.client.http;

import org.jspecify.annotations.Nullable;

/**
 * An access token issued for a user by the application backend.
 *
 * @param expiresIn the lifetime in seconds, or null from older servers
 */
public record UserToken(String userId, String accessToken, @Nullable Long expiresIn) {

  public UserToken(String userId, String accessToken) {
    this(userId, accessToken, null);
  }

  /** Omits the token to keep it out of logs. */
  @Override
  public String toString() {
    return "UserToken[userId=" + userId + "]";
  }
}
