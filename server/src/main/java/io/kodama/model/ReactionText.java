package io.kodama.model;

import java.text.Normalizer;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Validates and normalizes reactions, which are one emoji or a word. Keyboards produce the same
 * emoji with and without a variation selector. Each is normalized to the fully qualified form in
 * Unicode's emoji list, so that both count as one reaction.
 */
public final class ReactionText {

  /** The maximum length of a reaction, in Unicode code points. */
  public static final int MAX_CODE_POINTS = 32;

  private static final int TEXT_STYLE = 0xFE0E;
  private static final int EMOJI_STYLE = 0xFE0F;
  private static final int JOINER = 0x200D;
  private static final int KEYCAP = 0x20E3;
  private static final int FIRST_TAG = 0xE0020;
  private static final int LAST_TAG = 0xE007F;

  /** One grapheme cluster. */
  private static final Pattern GRAPHEME = Pattern.compile("\\X");

  private ReactionText() {}

  /** Returns the normalized reaction, or empty if it is invalid. */
  public static Optional<String> of(String text) {
    if (MessageText.check(null, text) != MessageText.Check.OK) {
      return Optional.empty();
    }
    String normal = Normalization.of(text, Normalizer.Form.NFC);
    String reaction = isEmoji(normal) ? qualified(normal) : normal;
    boolean wellFormed =
        reaction.codePointCount(0, reaction.length()) <= MAX_CODE_POINTS
            && !VisibleText.isBlank(reaction)
            && reaction.codePoints().noneMatch(ReactionText::isForbidden);
    return wellFormed ? Optional.of(reaction) : Optional.empty();
  }

  /** Returns the normalized emoji, or empty if the text is not a single emoji. */
  public static Optional<String> emoji(String text) {
    return of(text).filter(reaction -> isEmoji(reaction) && GRAPHEME.matcher(reaction).matches());
  }

  private static boolean isForbidden(int codePoint) {
    return codePoint == '/'
        || Character.isISOControl(codePoint)
        || Character.isWhitespace(codePoint)
        || Character.isSpaceChar(codePoint);
  }

  /** Returns true if the text consists only of emoji. Digits count only as part of a keycap. */
  private static boolean isEmoji(String text) {
    int[] codePoints = text.codePoints().toArray();
    boolean any = false;
    for (int i = 0; i < codePoints.length; i++) {
      boolean base =
          Character.isEmoji(codePoints[i]) && (codePoints[i] > 0x7F || isKeycap(codePoints, i));
      if (!base && !isEmojiComponent(codePoints[i])) {
        return false;
      }
      any |= base;
    }
    return any;
  }

  private static boolean isKeycap(int[] codePoints, int index) {
    int next = index + 1;
    if (next < codePoints.length
        && (codePoints[next] == EMOJI_STYLE || codePoints[next] == TEXT_STYLE)) {
      next++;
    }
    return next < codePoints.length && codePoints[next] == KEYCAP;
  }

  private static boolean isEmojiComponent(int point) {
    return point == TEXT_STYLE
        || point == EMOJI_STYLE
        || point == JOINER
        || point == KEYCAP
        || Character.isEmojiModifier(point)
        || (point >= FIRST_TAG && point <= LAST_TAG);
  }

  /**
   * Adds the variation selector after each emoji that defaults to text presentation, unless a skin
   * tone follows, and removes all other selectors.
   */
  private static String qualified(String text) {
    int[] codePoints =
        text.codePoints().filter(point -> point != TEXT_STYLE && point != EMOJI_STYLE).toArray();
    StringBuilder qualified = new StringBuilder(text.length() + 2);
    for (int i = 0; i < codePoints.length; i++) {
      qualified.appendCodePoint(codePoints[i]);
      boolean textByDefault =
          Character.isEmoji(codePoints[i]) && !Character.isEmojiPresentation(codePoints[i]);
      boolean toned = i + 1 < codePoints.length && Character.isEmojiModifier(codePoints[i + 1]);
      if (textByDefault && !toned) {
        qualified.appendCodePoint(EMOJI_STYLE);
      }
    }
    return qualified.toString();
  }
}
