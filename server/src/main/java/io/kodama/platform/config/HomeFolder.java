package io.kodama.platform.config;

import io.kodama.platform.config.QuantityParser.AmbiguousValueException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Expands a leading {@code ~} in a path, which otherwise only a shell does. */
final class HomeFolder {

  private HomeFolder() {}

  /**
   * Replaces {@code ~} with the user's home folder. An existing folder literally named {@code ~} is
   * kept, because older versions created it.
   */
  static Path expand(String text) {
    Path written = Path.of(text);
    if (!text.startsWith("~") || Files.exists(written.subpath(0, 1))) {
      return written;
    }
    Path home = Path.of(System.getProperty("user.home", ""));
    if (!written.startsWith("~") || !home.isAbsolute()) {
      throw new AmbiguousValueException("use an absolute path that starts with /");
    }
    return home.resolve(Path.of("~").relativize(written));
  }
}
