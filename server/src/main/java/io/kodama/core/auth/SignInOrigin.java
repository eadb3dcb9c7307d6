package io.kodama.core.auth;

import io.kodama.model.DeviceId;
import org.jspecify.annotations.Nullable;

/**
 * The device and network from which a user signs in.
 *
 * @param device null to generate a device id
 * @param client the user agent, truncated to 200 characters
 * @param network the network address as used for rate limits
 */
public record SignInOrigin(@Nullable DeviceId device, String client, String network) {

  private static final int MAX_USER_AGENT_LENGTH = 200;

  /** The server itself. */
  public static final SignInOrigin LOCAL = new SignInOrigin(null, "", "");

  public SignInOrigin {
    client = client.substring(0, Math.min(MAX_USER_AGENT_LENGTH, client.length()));
  }
}
