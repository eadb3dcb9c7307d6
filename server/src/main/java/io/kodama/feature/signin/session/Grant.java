package io.kodama.feature.signin.session;

import io.kodama.core.user.UserStore.User;
import io.kodama.model.DeviceId;
import java.time.Duration;

/**
 * What a caller holds after signing in.
 *
 * @param expiresIn how long the access token is good, from now
 */
public record Grant(
    User user, DeviceId deviceId, String accessToken, String refreshToken, Duration expiresIn) {

  /** Without the tokens. */
  @Override
  public String toString() {
    return "Grant[user=" + user.userId() + ", deviceId=" + deviceId + "]";
  }
}
