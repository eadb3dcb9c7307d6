package io.kodama.platform.config;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Suggests valid names for a misspelled one. */
final class NameSuggester {

  /** More suggestions would not help. */
  private static final int MAX_SUGGESTIONS = 3;

  private NameSuggester() {}

  /**
   * Returns the closest names, best first, or an empty list. A small edit distance ranks above a
   * match on the end of a name ({@code port}), which ranks above a match on its start.
   */
  static List<String> suggest(String input, Collection<String> names) {
    String normalized = normalize(input);
    String last = normalize(input.substring(input.lastIndexOf('.') + 1));
    ToIntFunction<String> distance = name -> editDistance(normalize(name), normalized);
    int minDistance = names.stream().mapToInt(distance).min().orElse(Integer.MAX_VALUE);
    Stream<Predicate<String>> strategies =
        Stream.of(
            name ->
                minDistance <= Math.max(1, normalized.length() / 4)
                    && distance.applyAsInt(name) == minDistance,
            name -> normalize(name.substring(name.lastIndexOf('.') + 1)).equals(last),
            name -> last.length() > 1 && normalize(name).endsWith(last),
            name -> normalized.length() > 1 && normalize(name).startsWith(normalized));
    return strategies
        .map(strategy -> names.stream().filter(strategy))
        .map(
            found ->
                found.sorted(Comparator.comparingInt(distance)).limit(MAX_SUGGESTIONS).toList())
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /** Returns a "did you mean" suffix for a message, or an empty string if no name is close. */
  static String didYouMean(String input, Collection<String> names) {
    List<String> suggestions = suggest(input, names);
    return suggestions.isEmpty() ? "" : "; did you mean " + String.join(" or ", suggestions) + "?";
  }

  private static String normalize(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[._\\s-]", "");
  }

  /**
   * Returns the Damerau-Levenshtein distance: insertions, deletions, substitutions and adjacent
   * transpositions.
   */
  static int editDistance(String a, String b) {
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
