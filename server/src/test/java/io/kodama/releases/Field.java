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
 * @param most the maximum number or length that a client may send
 * @param unsaid the default of an absent field
 */
record Field(
    String name,
    boolean optional,
    Set<String> types,
    Set<String> values,
    @Nullable Long most,
    @Nullable String unsaid) {

  private static final Pattern LINE =
      Pattern.compile("(\\S+?)(\\?)?: (\\S+)(?: of (.+?))?(?: up to (\\d+))?(?:, else (.*))?");

  static Field read(String line) {
    Matcher parts = LINE.matcher(line);
    if (!parts.matches()) {
      throw new IllegalArgumentException("not a field: " + line);
    }
    return new Field(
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
  boolean stillTakes(Field old) {
    return (optional || !old.optional)
        && types.containsAll(old.types)
        && (values.isEmpty() || (!old.values.isEmpty() && values.containsAll(old.values)))
        && (most == null || (old.most != null && most >= old.most))
        && (old.unsaid == null || old.unsaid.equals(unsaid));
  }

  /** Returns whether a client that reads the old field can read this one. */
  boolean stillGives(Field old) {
    return (old.optional || !optional)
        && old.types.containsAll(types)
        && values.containsAll(old.values);
  }

  /** Merges two alternatives into one field that covers both. */
  Field or(Field other) {
    return new Field(
        name,
        optional || other.optional,
        union(types, other.types),
        union(values, other.values),
        most == null ? other.most : most,
        unsaid == null ? other.unsaid : unsaid);
  }

  private static Set<String> union(Set<String> some, Set<String> others) {
    Set<String> all = new TreeSet<>(some);
    all.addAll(others);
    return all;
  }

  Field asOptional() {
    return new Field(name, true, types, values, most, unsaid);
  }

  @Override
  public String toString() {
    return name
        + (optional ? "?" : "")
        + ": "
        + joined(types)
        + (values.isEmpty() ? "" : " of " + joined(values))
        + (most == null ? "" : " up to " + most)
        + (unsaid == null ? "" : ", else " + unsaid);
  }

  private static String joined(Set<String> words) {
    return words.stream().sorted().collect(Collectors.joining("|"));
  }
}
