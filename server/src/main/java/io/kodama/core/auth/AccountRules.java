package io.kodama.core.auth;

import io.kodama.model.UsernameSyntax;
import io.kodama.model.VisibleText;
import java.text.Normalizer;
import java.util.Optional;
import java.util.regex.Pattern;

/** The single definition of valid usernames, display names, email addresses and passwords. */
public final class AccountRules {

  /** In code points. */
  public static final int MAX_DISPLAY_NAME_LENGTH = 64;

  /** In code points. */
  public static final int MIN_PASSWORD_LENGTH = 8;

  /** In code points. */
  public static final int MAX_PASSWORD_LENGTH = 256;

  /** The limit of RFC 5321, 4.5.3.1.3. */
  private static final int MAX_EMAIL_LENGTH = 254;

  private static final Pattern EMAIL =
      Pattern.compile("[^\\s\\p{Cntrl}@<>,;\"]+@[^\\s\\p{Cntrl}@<>,;\"]+");

  private AccountRules() {}

  /** Returns the normalized username, or empty if it violates the {@link UsernameSyntax}. */
  public static Optional<String> username(String text) {
    return UsernameSyntax.parse(text);
  }

  /** Validates a new username, which must also be visible. Some Unicode letters are not. */
  public static Optional<String> newUsername(String text) {
    return username(text).filter(name -> !VisibleText.isBlank(name));
  }

  /**
   * Returns the normalized display name (see {@link VisibleText#normalizeName}), or empty if it is
   * invalid. It must have 1 to 64 code points, no control characters or unpaired surrogates, and at
   * least one visible character.
   */
  public static Optional<String> displayName(String text) {
    String name = VisibleText.normalizeName(text);
    boolean wellFormed =
        !VisibleText.isBlank(name)
            && name.codePointCount(0, name.length()) <= MAX_DISPLAY_NAME_LENGTH
            && name.codePoints().noneMatch(AccountRules::isControlOrSurrogate);
    return wellFormed ? Optional.of(name) : Optional.empty();
  }

  /**
   * Returns the email address in NFKC without surrounding whitespace, or empty if it is invalid.
   * Only the syntax is checked, and leniently. Deliverability is known only after sending.
   */
  public static Optional<String> email(String text) {
    if (text.length() > 4 * MAX_EMAIL_LENGTH) {
      return Optional.empty();
    }
    String address = Normalizer.normalize(text, Normalizer.Form.NFKC).strip();
    return address.length() <= MAX_EMAIL_LENGTH && EMAIL.matcher(address).matches()
        ? Optional.of(address)
        : Optional.empty();
  }

  /** Returns whether the text has 8 to 256 code points after password normalization. */
  public static boolean isValidPassword(String text) {
    String password = OpaqueString.normalize(text);
    int length = password.codePointCount(0, password.length());
    return length >= MIN_PASSWORD_LENGTH && length <= MAX_PASSWORD_LENGTH;
  }

  private static boolean isControlOrSurrogate(int c) {
    int type = Character.getType(c);
    return type == Character.CONTROL
        || type == Character.SURROGATE
        || type == Character.LINE_SEPARATOR
        || type == Character.PARAGRAPH_SEPARATOR;
  }
}
