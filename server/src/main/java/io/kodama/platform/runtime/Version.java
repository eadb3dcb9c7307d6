package io.kodama.platform.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** The server version, from the jar manifest, and the commit that the server was built from. */
public final class Version {

  private Version() {}

  public static String text() {
    return Objects.requireNonNullElse(
        Version.class.getPackage().getImplementationVersion(), "development");
  }

  /** Returns the hash that {@code deploy/image/record-commit} wrote, or {@code unknown}. */
  public static String commit() {
    try (InputStream file = Version.class.getResourceAsStream("commit.txt")) {
      String commit = file == null ? "" : new String(file.readAllBytes(), StandardCharsets.UTF_8);
      return commit.isBlank() ? "unknown" : commit.strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
