package io.kodama.feature.search;

import io.kodama.model.FoldedText.Span;
import io.kodama.model.text.SearchCharacters;
import java.util.List;
import java.util.stream.Stream;

/**
 * The part of a text with the most different matches.
 *
 * @param matches in ascending order and without overlaps
 */
record Excerpt(String text, List<Span> matches) {

  /** In code points. */
  static final int MAX_LENGTH = 240;

  private static final int LEAD = 40;

  /**
   * @param matches not empty, in ascending order and without overlaps
   */
  static Excerpt of(String passage, List<Span> matches) {
    int[] text = passage.codePoints().map(c -> Character.isISOControl(c) ? ' ' : c).toArray();
    Span first = matches.getFirst();
    long most = 0;
    for (Span match : matches) {
      long different =
          within(matches, match.from(), match.from() + MAX_LENGTH - LEAD)
              .map(span -> new String(text, span.from(), span.to() - span.from()))
              .distinct()
              .count();
      if (different > most) {
        first = match;
        most = different;
      }
    }
    int from = Math.max(0, first.from() - LEAD);
    while (from < first.from() && isInsideWord(text, from)) {
      from++;
    }
    int start = from;
    int end = Math.min(text.length, start + MAX_LENGTH);
    return new Excerpt(
        new String(text, start, end - start),
        within(matches, start, end)
            .map(span -> new Span(span.from() - start, Math.min(span.to(), end) - start))
            .toList());
  }

  private static Stream<Span> within(List<Span> matches, int from, int to) {
    return matches.stream().filter(span -> span.from() >= from && span.from() < to);
  }

  private static boolean isInsideWord(int[] text, int at) {
    return at > 0 && SearchCharacters.isWordCharacter(text[at - 1]);
  }
}
