package io.kodama.platform.config;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Suggests valid names for a misspelled one. */
final class Names {

  /** More suggestions would not help. */
  private static final int MOST = 3;

  private Names() {}

  /**
   * Returns the closest names, best first, or an empty list. A small edit distance ranks above a
   * match on the end of a name ({@code port}), which ranks above a match on its start.
   */
  static List<String> near(String written, Collection<String> names) {
    String letters = letters(written);
    String last = letters(written.substring(written.lastIndexOf('.') + 1));
    ToIntFunction<String> distance = name -> distance(letters(name), letters);
    int least = names.stream().mapToInt(distance).min().orElse(Integer.MAX_VALUE);
    Stream<Predicate<String>> ways =
        Stream.of(
            name ->
                least <= Math.max(1, letters.length() / 4) && distance.applyAsInt(name) == least,
            name -> letters(name.substring(name.lastIndexOf('.') + 1)).equals(last),
            name -> last.length() > 1 && letters(name).endsWith(last),
            name -> letters.length() > 1 && letters(name).startsWith(letters));
    return ways.map(way -> names.stream().filter(way))
        .map(found -> found.sorted(Comparator.comparingInt(distance)).limit(MOST).toList())
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /** Returns a "did you mean" suffix for a message, or an empty string if no name is close. */
  static String question(String written, Collection<String> names) {
    List<String> near = near(written, names);
    return near.isEmpty() ? "" : "; did you mean " + String.join(" or ", near) + "?";
  }

  private static String letters(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[._\\s-]", "");
  }

  /**
   * Returns the Damerau-Levenshtein distance: insertions, deletions, substitutions and adjacent
   * transpositions.
   */
  static int distance(String a, String b) {
    int[][] steps = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      for (int j = 0; j <= b.length(); j++) {
        if (i == 0 || j == 0) {
          steps[i][j] = i + j;
          continue;
        }
        int change = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
        steps[i][j] =
            Math.min(steps[i - 1][j - 1] + change, 1 + Math.min(steps[i - 1][j], steps[i][j - 1]));
        if (i > 1
            && j > 1
            && a.charAt(i - 1) == b.charAt(j - 2)
            && a.charAt(i - 2) == b.charAt(j - 1)) {
          steps[i][j] = Math.min(steps[i][j], steps[i - 2][j - 2] + 1);
        }
      }
    }
    return steps[a.length()][b.length()];
  }
}
