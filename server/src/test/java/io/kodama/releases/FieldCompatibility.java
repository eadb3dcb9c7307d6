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
final class FieldCompatibility implements CompatibilityList.Comparison {

  private static final String REQUEST_PREFIX = "takes ";
  private static final String RESPONSE_PREFIX = "gives ";

  static String requestLine(SchemaField field) {
    return REQUEST_PREFIX + field;
  }

  static String responseLine(SchemaField field) {
    return RESPONSE_PREFIX + field;
  }

  /** Formats a keyword and its items as one line, or as no line if there are no items. */
  static List<String> list(String word, Set<String> items) {
    return items.isEmpty() ? List.of() : List.of(word + ": " + String.join(", ", items));
  }

  @Override
  public List<String> violations(String entry, List<String> released, List<String> current) {
    List<String> violations = new ArrayList<>();
    Map<String, SchemaField> accepted = fields(REQUEST_PREFIX, current);
    Map<String, SchemaField> sent = fields(REQUEST_PREFIX, released);
    sent.forEach(
        (name, old) -> {
          SchemaField field = accepted.get(name);
          if (field == null || !field.isRequestCompatibleWith(old)) {
            violations.add(changed(requestLine(old), field));
          }
        });
    accepted.forEach(
        (name, field) -> {
          if (!field.optional()
              && !name.endsWith("[]")
              && !sent.containsKey(name)
              && wasSent(parentOf(name), sent)) {
            violations.add("needs what nobody sent then, " + field);
          }
        });
    Map<String, SchemaField> given = fields(RESPONSE_PREFIX, current);
    fields(RESPONSE_PREFIX, released)
        .forEach(
            (name, old) -> {
              SchemaField field = given.get(name);
              if (field == null || !field.isResponseCompatibleWith(old)) {
                violations.add(changed(responseLine(old), field));
              }
            });
    released.stream()
        .filter(line -> !line.startsWith(REQUEST_PREFIX) && !line.startsWith(RESPONSE_PREFIX))
        .filter(line -> current.stream().noneMatch(today -> includes(today, line)))
        .forEach(violations::add);
    return violations;
  }

  /**
   * Returns the parent of a field, which may itself be new and omitted. Empty for a top-level
   * field.
   */
  private static String parentOf(String name) {
    return name.substring(0, Math.max(0, name.lastIndexOf('.'))).replaceFirst("(\\[])+$", "");
  }

  private static boolean wasSent(String parent, Map<String, SchemaField> sent) {
    return parent.isEmpty() || sent.containsKey(parent);
  }

  private static String changed(String released, @Nullable SchemaField current) {
    return released + " (today: " + (current == null ? "not there" : current) + ")";
  }

  private static Map<String, SchemaField> fields(String kind, List<String> lines) {
    Map<String, SchemaField> fields = new TreeMap<>();
    lines.stream()
        .filter(line -> line.startsWith(kind))
        .map(line -> SchemaField.parse(line.substring(kind.length())))
        .forEach(field -> fields.put(field.name(), field));
    return fields;
  }

  private static boolean includes(String current, String released) {
    String[] today = current.split(": ", 2);
    String[] old = released.split(": ", 2);
    return today[0].equals(old[0])
        && new TreeSet<>(List.of(today[1].split(", ")))
            .containsAll(new TreeSet<>(List.of(old[1].split(", "))));
  }
}
