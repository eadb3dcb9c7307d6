package io.kodama.platform.runtime;

import java.util.Objects;

/** The server version, from the jar manifest. */
public final class Version {

  private Version() {}

  public static String text() {
    return Objects.requireNonNullElse(
        Version.class.getPackage().getImplementationVersion(), "development");
  }
}
