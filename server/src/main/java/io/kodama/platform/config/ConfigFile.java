package io.kodama.platform.config;

import java.nio.file.Path;
import java.util.List;
import org.yaml.snakeyaml.error.Mark;

/**
 * What a YAML file sets. YAML gives {@code 007}, {@code no} and {@code 2026-12-18} types of its
 * own; here each value is the text that was written, and its setting knows what it means.
 *
 * @param lines in the order of the file; a key may come more than once
 * @param problems what is no setting at all, one sentence each
 */
record ConfigFile(List<Line> lines, List<String> problems) {

  ConfigFile {
    lines = List.copyOf(lines);
    problems = List.copyOf(problems);
  }

  /**
   * One setting.
   *
   * @param text as written; of a list, the items with commas between them
   * @param set false for what YAML calls null: nothing, {@code ~} or {@code null}
   * @param place where the value stands
   */
  record Line(String key, String text, boolean set, Place place) {}

  /**
   * A place in a file.
   *
   * @param line from 1
   * @param column from 1
   */
  record Place(Path file, int line, int column) {

    static Place of(Path file, Mark mark) {
      return new Place(file, mark.getLine() + 1, mark.getColumn() + 1);
    }

    @Override
    public String toString() {
      return "%s, line %d, column %d".formatted(file, line, column);
    }
  }

  /**
   * Reads it; what is wrong in single lines does not hide the others.
   *
   * @throws ConfigException when it cannot be read at all
   */
  static ConfigFile read(Path file) {
    byte[] bytes = SettingFile.read("the configuration", file);
    try {
      return new ConfigReader(file).read(PlainText.of(bytes));
    } catch (IllegalArgumentException e) {
      throw new ConfigException(file + ": " + e.getMessage(), e);
    }
  }
}
