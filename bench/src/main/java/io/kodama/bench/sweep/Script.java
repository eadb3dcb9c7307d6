package io.kodama.bench.sweep;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Steps that run in order and share their variables.
 *
 * @param isBulk whether the work grows with the data by design, so that no bound applies
 */
record Script(List<Step> steps, boolean isBulk) {

  private static final List<String> TABLES =
      List.of("messages", "rooms", "accounts", "admin", "integrations", "clients");
  private static final String BULK = "bulk ";

  /** Returns the scripts of all operation tables. */
  static List<Script> all() {
    return TABLES.stream().flatMap(table -> read(table).stream()).toList();
  }

  static List<Script> read(String table) {
    return parse(Resources.read(table + ".txt"));
  }

  /** Each line starts a script, and an indented line continues it. */
  static List<Script> parse(String table) {
    List<Script> scripts = new ArrayList<>();
    for (String line : table.lines().toList()) {
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      if (line.startsWith(" ")) {
        scripts.add(scripts.removeLast().then(Step.parse(line.strip())));
      } else {
        boolean isBulk = line.startsWith(BULK);
        Step first = Step.parse(isBulk ? line.substring(BULK.length()) : line);
        scripts.add(new Script(List.of(first), isBulk));
      }
    }
    return scripts;
  }

  private Script then(Step step) {
    return new Script(Stream.concat(steps.stream(), Stream.of(step)).toList(), isBulk);
  }

  boolean uses(Interface through) {
    return steps.stream().anyMatch(step -> step.through() == through);
  }

  boolean matches(Pattern pattern) {
    return steps.stream().anyMatch(step -> pattern.matcher(step.name()).find());
  }
}
