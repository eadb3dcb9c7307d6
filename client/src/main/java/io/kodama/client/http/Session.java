package io.kodama.client.http;

import org.jspecify.annotations.Nullable;

/**
 * A signed-in user and their tokens.
 *
 * @param refreshToken a single-use refresh token
 * @param expiresIn the access token's lifetime in seconds from the response
 * @param deviceId the only device for which the tokens are valid on the WebSocket, if the server
 *     reports it
 */
public record Session(
    User user, String accessToken, String refreshToken, long expiresIn, @Nullable String deviceId) {

  /** Omits the tokens to keep them out of logs. */
  @Override
  public String toString() {
    return "Session[user=" + user + ", expiresIn=" + expiresIn + "]";
  }
}
