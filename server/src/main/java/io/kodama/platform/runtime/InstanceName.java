package io.kodama.platform.runtime;

import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * What this run of the process is called among those of the installation: the server's name, which
 * stays, and something that no earlier run had.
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
