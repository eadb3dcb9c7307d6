package io.kodama.model.summary;

import io.kodama.model.TextSpans;
import java.text.Bidi;
import java.util.regex.Pattern;

/**
 * Derives the direction of message text from its first letter outside mentions, code and addresses.
 * The web app's {@code text/textDirection.ts} does the same, and {@code docs/wire/direction.json}
 * holds both to the same results. Thread-safe.
 */
public final class TextDirection {

  /** A mention as typed, whether or not it names a user. */
  public static final Pattern MENTION = Pattern.compile("(?<!\\w)[@＠][\\p{L}\\p{N}\\p{M}._-]++");

  /** Also a channel link, an emoji shortcode, a checkbox and a slash command. */
  private static final Pattern SKIPPED =
      Pattern.compile(MENTION + "|\\[#[^\\[\\]\n]*+]|:[\\w+-]++:|\\[[xX]]|^/[\\w-]++");

  private TextDirection() {}

  public static boolean hasRightToLeft(String text) {
    return Bidi.requiresBidi(text.toCharArray(), 0, text.length());
  }

  /** Prepends a direction mark to plain text whose first letter would give the wrong direction. */
  static String mark(String shown, String markdown) {
    if (!hasRightToLeft(shown)) {
      return shown;
    }
    String prose = TextSpans.replace(markdown, (_, _) -> " ", text -> text);
    String mark = markOf(SKIPPED.matcher(prose).replaceAll(" "));
    return mark.equals(markOf(shown)) ? shown : mark + shown;
  }

  private static String markOf(String text) {
    return text.codePoints()
        .mapToObj(
            c ->
                switch (Character.getDirectionality(c)) {
                  case Character.DIRECTIONALITY_LEFT_TO_RIGHT -> "\u200E";
                  case Character.DIRECTIONALITY_RIGHT_TO_LEFT,
                      Character.DIRECTIONALITY_RIGHT_TO_LEFT_ARABIC ->
                      "\u200F";
                  default -> "";
                })
        .filter(mark -> !mark.isEmpty())
        .findFirst()
        .orElse("");
  }
}
