package io.kodama.platform.config;

import io.kodama.platform.runtime.StrictText;
import java.nio.file.Path;
import java.util.List;
import org.yaml.snakeyaml.error.Mark;

/**
 * The settings in a YAML file. YAML would assign types to values such as {@code 007}, {@code no}
 * and {@code 2026-12-18}. Here each value is kept as written and is interpreted by its setting.
 *
 * @param lines in file order; a key can occur more than once
 * @param problems entries that are not settings at all, one sentence each
 */
record ConfigFile(List<Line> lines, List<String> problems) {

  ConfigFile {
    lines = List.copyOf(lines);
    problems = List.copyOf(problems);
  }

  /**
   * One setting.
   *
   * @param text the value as written; list items are joined with commas
   * @param set false for a YAML null: nothing, {@code ~} or {@code null}
   * @param location the location of the value
   */
  record Line(String key, String text, boolean set, Location location) {}

  /**
   * A location in a file.
   *
   * @param line starting at 1
   * @param column starting at 1
   */
  record Location(Path file, int line, int column) {

    static Location of(Path file, Mark mark) {
      return new Location(file, mark.getLine() + 1, mark.getColumn() + 1);
    }

    @Override
    public String toString() {
      return "%s, line %d, column %d".formatted(file, line, column);
    }
  }

  /**
   * Reads the file. An error in one line does not hide errors in others.
   *
   * @throws ConfigException if it cannot be read at all
   */
  static ConfigFile read(Path file) {
    byte[] bytes = SettingFile.read("configuration file", file);
    try {
      return new YamlConfigParser(file).read(StrictText.decode(bytes));
    } catch (IllegalArgumentException e) {
      throw new ConfigException(file + ": " + e.getMessage(), e);
    }
  }
}
