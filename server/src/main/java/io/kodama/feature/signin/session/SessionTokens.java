package io.kodama.feature.signin.session;

import io.kodama.core.user.UserStore.User;
import io.kodama.model.DeviceId;
import java.time.Duration;

/**
 * The tokens issued by a sign-in.
 *
 * @param expiresIn the remaining lifetime of the access token
 */
public record SessionTokens(
    User user,
    boolean guest,
    DeviceId deviceId,
    String accessToken,
    String refreshToken,
    Duration expiresIn) {

  /** Omits the tokens. */
  @Override
  public String toString() {
    return "SessionTokens[user=" + user.userId() + ", deviceId=" + deviceId + "]";
  }
}
