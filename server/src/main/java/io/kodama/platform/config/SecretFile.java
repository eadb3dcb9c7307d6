package io.kodama.platform.config;

import io.kodama.platform.runtime.StrictText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file that a {@code _FILE} variable names. A secret manager may replace it at any time, and
 * not always atomically, so the last usable content applies while the file is missing, empty or
 * invalid. Thread-safe.
 */
final class SecretFile {

  private static final Logger LOG = LoggerFactory.getLogger(SecretFile.class);

  private final String variable;
  private final Path path;

  /** False for a pipe, which can be read only once. */
  private final boolean isRegular;

  private String text;
  private boolean isFailing;

  /**
   * Reads the file.
   *
   * @throws ConfigException if it cannot be read
   * @throws IllegalArgumentException if it is not text
   */
  SecretFile(String variable, Path path) {
    this.variable = variable;
    this.path = path;
    this.isRegular = Files.isRegularFile(path);
    this.text = read();
  }

  private String read() {
    return StrictText.decode(SettingFile.read(variable, path)).strip();
  }

  synchronized String text() {
    return text;
  }

  /**
   * Reads the file again, and parses its last usable content.
   *
   * @param parser throws {@link IllegalArgumentException}, without the content in its message
   */
  synchronized <T> T reload(Function<String, T> parser) {
    try {
      String current = isRegular ? read() : text;
      if (!current.equals(text)) {
        if (current.isEmpty()) {
          throw new IllegalArgumentException("the file is empty");
        }
        var _ = parser.apply(current);
        text = current;
        LOG.info("The file of {} has changed. New connections use its value.", variable);
      }
      isFailing = false;
    } catch (ConfigException | IllegalArgumentException e) {
      if (!isFailing) {
        LOG.warn(
            "Keeping the previous value of {} until its file is usable: {}",
            variable,
            e.getMessage());
      }
      isFailing = true;
    }
    return parser.apply(text);
  }
}
