package io.kodama.feature.mailbox.mime;

import static io.kodama.model.text.InvisibleMarkers.PIN;

import io.kodama.model.Mentions;
import io.kodama.model.TextSpans;
import io.kodama.model.text.CharClasses;
import java.util.regex.Pattern;

/** Removes what would let the text of an email act on a channel or mislead its readers. */
final class UntrustedText {

  private static final Pattern LINE_BREAK = Pattern.compile("\\R");

  /** Controls, unpaired surrogates, and the bidi controls that reorder a whole run of text. */
  private static final Pattern UNSAFE =
      Pattern.compile("[\\p{Cc}\\p{Cs}\\uFEFF\\u202A-\\u202E\\u2066-\\u2069&&[^\n\t]]");

  private static final Pattern SPACES = Pattern.compile("[" + CharClasses.SPACE + "]++");
  private static final Pattern SHORTCODE_START =
      Pattern.compile("(?<![A-Za-z0-9])[:：](?=[\\p{L}\\p{M}\\p{N}_+'-]{1,100}+[:：])");

  private UntrustedText() {}

  /** Normalizes line breaks and removes control characters. */
  static String clean(String text) {
    return UNSAFE.matcher(LINE_BREAK.matcher(text).replaceAll("\n")).replaceAll("");
  }

  static String oneLine(String text) {
    return SPACES.matcher(clean(text)).replaceAll(" ").strip();
  }

  /**
   * Breaks the emoji shortcodes and the mentions of a whole message. Escaping each piece is not
   * enough, because what counts as an address depends on its surroundings.
   */
  static String disarm(String markdown) {
    String text =
        TextSpans.replace(
            markdown,
            (_, literal) -> literal,
            prose -> SHORTCODE_START.matcher(prose).replaceAll("$0" + PIN));
    StringBuilder result = new StringBuilder();
    int offset = 0;
    int codePoints = 0;
    for (Mentions.Candidate mention : Mentions.findCandidates(text)) {
      int afterSign = text.offsetByCodePoints(offset, mention.from() + 1 - codePoints);
      result.append(text, offset, afterSign).append(PIN);
      offset = afterSign;
      codePoints = mention.from() + 1;
    }
    return result.append(text, offset, text.length()).toString();
  }
}
