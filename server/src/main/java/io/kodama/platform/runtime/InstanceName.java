package io.kodama.platform.runtime;

import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * Generates a name for this run of the process that is unique in the installation: the stable
 * server name plus a random suffix.
 */
public final class InstanceName {

  private static final int RANDOM_BYTES = 4;

  private InstanceName() {}

  public static String of(String serverName) {
    byte[] random = new byte[RANDOM_BYTES];
    new SecureRandom().nextBytes(random);
    return serverName + "-" + HexFormat.of().formatHex(random);
  }
}
