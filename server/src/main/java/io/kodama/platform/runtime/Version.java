package io.kodama.platform.runtime;

import java.util.Objects;

/** What this jar is, from its manifest. */
public final class Version {

  private Version() {}

  public static String text() {
    return Objects.requireNonNullElse(
        Version.class.getPackage().getImplementationVersion(), "development");
  }
}
