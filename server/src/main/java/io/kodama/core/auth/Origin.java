package io.kodama.core.auth;

import io.kodama.model.DeviceId;
import org.jspecify.annotations.Nullable;

/**
 * Where somebody signs in from.
 *
 * @param device null to have one named
 * @param client what the client says it is; cut at 200 characters
 * @param network the address, as limits count it
 */
public record Origin(@Nullable DeviceId device, String client, String network) {

  private static final int MAX_CLIENT = 200;

  /** The server itself. */
  public static final Origin HERE = new Origin(null, "", "");

  public Origin {
    client = client.substring(0, Math.min(MAX_CLIENT, client.length()));
  }
}
