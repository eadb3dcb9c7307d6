package io.kodama.feature.translations;

import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the best position to split a masked text. It is never inside a placeholder or a number. */
final class TextSplitter {

  /** The ends of a paragraph, a line, a sentence, a clause, a word and a letter. */
  private static final List<Pattern> BOUNDARIES =
      Stream.of(
              "\\n[ \\t]*+\\n",
              "\\n",
              "[。！？]++[」』）]*+|(?<!\\d)[.!?؟।](?=\\s)",
              "[,;:](?=\\s)|(?<!\\p{Nd})[、，；]",
              "(?<!\\p{Nd})\\s|\\}",
              "\\p{L}\\p{M}*+")
          .map(Pattern::compile)
          .toList();

  private TextSplitter() {}

  /**
   * Returns the strongest boundary, and among those the nearest to the middle. Each side has at
   * least a tenth of the text, which bounds the depth of repeated splitting.
   */
  static OptionalInt split(String text) {
    int margin = Math.max(1, text.length() / 10);
    return BOUNDARIES.stream()
        .flatMap(
            boundary ->
                boundary
                    .matcher(text)
                    .results()
                    .map(MatchResult::end)
                    .filter(at -> at >= margin && at <= text.length() - margin)
                    .min(Comparator.comparingInt(at -> Math.abs(at - text.length() / 2)))
                    .stream())
        .mapToInt(Integer::intValue)
        .findFirst();
  }
}
