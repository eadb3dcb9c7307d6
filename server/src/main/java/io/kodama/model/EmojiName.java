package io.kodama.model;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The name of a custom emoji: 2 to 30 letters, digits, {@code _}, {@code +} and {@code -}, in any
 * script. At least one letter is required, so that a time of day is never a name. Case and
 * character width are normalized. Enclosed in colons, the name is a reaction.
 */
public record EmojiName(String text) {

  private static final Pattern PATTERN = Pattern.compile("(?=.*\\p{L})[\\p{L}\\p{M}\\p{N}_+-]+");

  private static final int MIN_LENGTH = 2;
  private static final int MAX_LENGTH = ReactionText.MAX_CODE_POINTS - 2;

  /** Parses a name with or without colons. Returns empty if it is invalid. */
  public static Optional<EmojiName> of(String text) {
    if (text.length() > 4 * MAX_LENGTH) {
      return Optional.empty();
    }
    String name =
        Normalizer.normalize(text, Normalizer.Form.NFKC)
            .toLowerCase(Locale.ROOT)
            .replaceFirst("^:(.*):$", "$1");
    int length = name.codePointCount(0, name.length());
    return length >= MIN_LENGTH && length <= MAX_LENGTH && PATTERN.matcher(name).matches()
        ? Optional.of(new EmojiName(name))
        : Optional.empty();
  }

  @Override
  public String toString() {
    return text;
  }
}
