package io.kodama.feature.summaries;

import static java.util.stream.Collectors.toSet;

import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The URLs, host names and email addresses of a conversation. A summary may contain no others.
 *
 * <p>This finds more than {@link io.kodama.model.TextSpans}, which finds what the app links: a
 * reader can also copy a bare host name, or an address between backticks.
 */
record KnownAddresses(Set<String> words) {

  /** A word without surrounding quotes or brackets, or text in a script that has no spaces. */
  private static final Pattern WORD =
      Pattern.compile(
          "[[!-~\\p{L}\\p{M}\\p{N}\\u200c\\u200d]&&[^\"'`<>()\\[\\]{}*,;\\u30fc"
              + "\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}\\p{IsHangul}\\p{IsThai}]]++");

  private static final Pattern ADDRESS =
      Pattern.compile(
          "//|\\.[\\p{L}\\u200c\\u200d]{2}|\\d\\.\\d{1,3}\\.\\d{1,3}\\.\\d"
              + "|(?i:https?|mailto|tel|data|file|javascript):.");

  static KnownAddresses in(List<Entry> messages) {
    return new KnownAddresses(
        messages.stream()
            .flatMap(message -> WORD.matcher(message.author() + " " + message.text()).results())
            .map(KnownAddresses::withoutPunctuation)
            // The host of "https://例.jp" is not part of the word.
            .filter(word -> ADDRESS.matcher(word).find() && !word.endsWith("//"))
            .collect(toSet()));
  }

  /** Replaces each unknown address with an ellipsis. */
  Point restrict(Point point) {
    String text =
        WORD.matcher(point.text())
            .replaceAll(match -> isAllowed(match) ? Matcher.quoteReplacement(match.group()) : "…");
    return new Point(point.kind(), text, point.seqs());
  }

  private boolean isAllowed(MatchResult match) {
    String word = withoutPunctuation(match);
    return words.contains(word) || !ADDRESS.matcher(word).find();
  }

  private static String withoutPunctuation(MatchResult match) {
    String word = match.group();
    int end = word.length();
    while (end > 0 && ".:!?".indexOf(word.charAt(end - 1)) >= 0) {
      end--;
    }
    return word.substring(0, end);
  }
}
