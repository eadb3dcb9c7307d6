package io.kodama.releases;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks the request and response fields of an operation or frame for backward compatibility. Every
 * previously valid request must remain valid without additional fields, and every previously
 * returned field must still be returned. Other lines consist of a keyword and a list whose items
 * must all remain.
 */
final class FieldLines implements ReleaseList.Comparison {

  private static final String TAKES = "takes ";
  private static final String GIVES = "gives ";

  static String takes(Field field) {
    return TAKES + field;
  }

  static String gives(Field field) {
    return GIVES + field;
  }

  /** Formats a keyword and its items as one line, or as no line if there are no items. */
  static List<String> list(String word, Set<String> items) {
    return items.isEmpty() ? List.of() : List.of(word + ": " + String.join(", ", items));
  }

  @Override
  public List<String> faults(String entry, List<String> then, List<String> now) {
    List<String> faults = new ArrayList<>();
    Map<String, Field> taken = fields(TAKES, now);
    Map<String, Field> sent = fields(TAKES, then);
    sent.forEach(
        (name, old) -> {
          Field field = taken.get(name);
          if (field == null || !field.stillTakes(old)) {
            faults.add(changed(takes(old), field));
          }
        });
    taken.forEach(
        (name, field) -> {
          if (!field.optional()
              && !name.endsWith("[]")
              && !sent.containsKey(name)
              && wasSent(around(name), sent)) {
            faults.add("needs what nobody sent then, " + field);
          }
        });
    Map<String, Field> given = fields(GIVES, now);
    fields(GIVES, then)
        .forEach(
            (name, old) -> {
              Field field = given.get(name);
              if (field == null || !field.stillGives(old)) {
                faults.add(changed(gives(old), field));
              }
            });
    then.stream()
        .filter(line -> !line.startsWith(TAKES) && !line.startsWith(GIVES))
        .filter(line -> now.stream().noneMatch(today -> includes(today, line)))
        .forEach(faults::add);
    return faults;
  }

  /**
   * Returns the parent of a field, which may itself be new and omitted. Empty for a top-level
   * field.
   */
  private static String around(String name) {
    return name.substring(0, Math.max(0, name.lastIndexOf('.'))).replaceFirst("(\\[])+$", "");
  }

  private static boolean wasSent(String around, Map<String, Field> sent) {
    return around.isEmpty() || sent.containsKey(around);
  }

  private static String changed(String then, @Nullable Field now) {
    return then + " (today: " + (now == null ? "not there" : now) + ")";
  }

  private static Map<String, Field> fields(String kind, List<String> lines) {
    Map<String, Field> fields = new TreeMap<>();
    lines.stream()
        .filter(line -> line.startsWith(kind))
        .map(line -> Field.read(line.substring(kind.length())))
        .forEach(field -> fields.put(field.name(), field));
    return fields;
  }

  private static boolean includes(String now, String then) {
    String[] today = now.split(": ", 2);
    String[] old = then.split(": ", 2);
    return today[0].equals(old[0])
        && new TreeSet<>(List.of(today[1].split(", ")))
            .containsAll(new TreeSet<>(List.of(old[1].split(", "))));
  }
}
