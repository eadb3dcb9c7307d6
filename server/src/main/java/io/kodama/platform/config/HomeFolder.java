package io.kodama.platform.config;

import io.kodama.platform.config.Quantity.Advice;
import java.nio.file.Files;
import java.nio.file.Path;

/** {@code ~} at the beginning of a path, which only a shell replaces by itself. */
final class HomeFolder {

  private HomeFolder() {}

  /**
   * The path with the user's own folder in it. One that is really called {@code ~} stays what it
   * is: older versions made it.
   */
  static Path expand(String text) {
    Path written = Path.of(text);
    if (!text.startsWith("~") || Files.exists(written.subpath(0, 1))) {
      return written;
    }
    Path home = Path.of(System.getProperty("user.home", ""));
    if (!written.startsWith("~") || !home.isAbsolute()) {
      throw new Advice("write the whole path, which begins with /");
    }
    return home.resolve(Path.of("~").relativize(written));
  }
}
