package io.kodama.model;

import java.text.Normalizer;
import java.util.Optional;

/** The syntax of usernames, which accounts and settings share. */
public final class UsernameSyntax {

  /** In code points. */
  public static final int MAX_LENGTH = 64;

  private UsernameSyntax() {}

  /**
   * Returns the username in NFKC, so that each name has one spelling, or empty if it is invalid. A
   * username has 1 to 64 letters or digits of any script, combining marks and {@code . _ -}, and
   * starts with a letter or digit.
   */
  public static Optional<String> parse(String text) {
    if (text.length() > 4 * MAX_LENGTH) {
      return Optional.empty();
    }
    String name = Normalizer.normalize(text, Normalizer.Form.NFKC);
    boolean wellFormed =
        !name.isEmpty()
            && name.codePointCount(0, name.length()) <= MAX_LENGTH
            && Character.isLetterOrDigit(name.codePointAt(0))
            && name.codePoints().allMatch(UsernameSyntax::isAllowed);
    return wellFormed ? Optional.of(name) : Optional.empty();
  }

  private static boolean isAllowed(int c) {
    int type = Character.getType(c);
    return Character.isLetterOrDigit(c)
        || type == Character.NON_SPACING_MARK
        || type == Character.COMBINING_SPACING_MARK
        || c == '.'
        || c == '_'
        || c == '-';
  }
}
