package io.kodama.releases;

import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A field of a request, response or frame, written as a line such as {@code rooms[].name?:
 * string|null}.
 *
 * @param name the path of the field, with {@code []} after a list
 * @param optional whether the field may be absent when its parent is present
 * @param types the allowed JSON types
 * @param values the allowed values, or empty for any
 * @param max the maximum number or length that a client may send
 * @param defaultValue the default of an absent field
 */
record SchemaField(
    String name,
    boolean optional,
    Set<String> types,
    Set<String> values,
    @Nullable Long max,
    @Nullable String defaultValue) {

  private static final Pattern LINE =
      Pattern.compile("(\\S+?)(\\?)?: (\\S+)(?: of (.+?))?(?: up to (\\d+))?(?:, else (.*))?");

  static SchemaField parse(String line) {
    Matcher parts = LINE.matcher(line);
    if (!parts.matches()) {
      throw new IllegalArgumentException("not a field: " + line);
    }
    return new SchemaField(
        parts.group(1),
        parts.group(2) != null,
        words(parts.group(3)),
        parts.group(4) == null ? Set.of() : words(parts.group(4)),
        parts.group(5) == null ? null : Long.valueOf(parts.group(5)),
        parts.group(6));
  }

  private static Set<String> words(String text) {
    return new TreeSet<>(Set.of(text.split("\\|")));
  }

  /** Returns whether this field accepts everything that the old one accepted. */
  boolean isRequestCompatibleWith(SchemaField old) {
    // Only a list can be absent, not its items.
    return (optional || !old.optional || name.endsWith("[]"))
        && types.containsAll(old.types)
        && (values.isEmpty() || (!old.values.isEmpty() && values.containsAll(old.values)))
        && (max == null || (old.max != null && max >= old.max))
        && (old.defaultValue == null || old.defaultValue.equals(defaultValue));
  }

  /** Returns whether a client that reads the old field can read this one. */
  boolean isResponseCompatibleWith(SchemaField old) {
    return (old.optional || !optional)
        && old.types.containsAll(types)
        && values.containsAll(old.values);
  }

  /** Merges two alternatives into one field that covers both. */
  SchemaField merge(SchemaField other) {
    return new SchemaField(
        name,
        optional || other.optional,
        union(types, other.types),
        union(values, other.values),
        max == null ? other.max : max,
        defaultValue == null ? other.defaultValue : defaultValue);
  }

  private static Set<String> union(Set<String> some, Set<String> others) {
    Set<String> all = new TreeSet<>(some);
    all.addAll(others);
    return all;
  }

  SchemaField asOptional() {
    return new SchemaField(name, true, types, values, max, defaultValue);
  }

  @Override
  public String toString() {
    return name
        + (optional ? "?" : "")
        + ": "
        + joined(types)
        + (values.isEmpty() ? "" : " of " + joined(values))
        + (max == null ? "" : " up to " + max)
        + (defaultValue == null ? "" : ", else " + defaultValue);
  }

  private static String joined(Set<String> words) {
    return words.stream().sorted().collect(Collectors.joining("|"));
  }
}
