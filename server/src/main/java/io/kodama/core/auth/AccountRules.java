package io.kodama.core.auth;

import io.kodama.model.VisibleText;
import java.text.Normalizer;
import java.util.Optional;
import java.util.regex.Pattern;

/** What user names, display names and passwords may look like. The one owner of these rules. */
public final class AccountRules {

  /** In code points. */
  public static final int MAX_USERNAME = 64;

  /** In code points. */
  public static final int MAX_DISPLAY_NAME = 64;

  /** In code points. */
  public static final int MIN_PASSWORD = 8;

  /** In code points. */
  public static final int MAX_PASSWORD = 256;

  /** What mail servers take (RFC 5321, 4.5.3.1.3). */
  private static final int MAX_EMAIL = 254;

  private static final Pattern EMAIL =
      Pattern.compile("[^\\s\\p{Cntrl}@<>,;\"]+@[^\\s\\p{Cntrl}@<>,;\"]+");

  private AccountRules() {}

  /**
   * A user name as it is kept: in Unicode normal form NFKC, so that one name has one spelling. It
   * has 1 to 64 letters or digits of any script, combining marks, and {@code . _ -}, and begins
   * with a letter or digit. Nothing when it is not one.
   */
  public static Optional<String> username(String text) {
    if (text.length() > 4 * MAX_USERNAME) {
      return Optional.empty();
    }
    String name = Normalizer.normalize(text, Normalizer.Form.NFKC);
    boolean wellFormed =
        !name.isEmpty()
            && name.codePointCount(0, name.length()) <= MAX_USERNAME
            && Character.isLetterOrDigit(name.codePointAt(0))
            && name.codePoints().allMatch(AccountRules::inUsername);
    return wellFormed ? Optional.of(name) : Optional.empty();
  }

  /** The same for somebody new, whose name has to show something: there are invisible letters. */
  public static Optional<String> newUsername(String text) {
    return username(text).filter(name -> !VisibleText.isBlank(name));
  }

  /**
   * A display name as it is kept: see {@link VisibleText#name}; 1 to 64 code points, none of them a
   * control character or a lone surrogate, and something to be seen. Nothing when it is not one.
   */
  public static Optional<String> displayName(String text) {
    String name = VisibleText.name(text);
    boolean wellFormed =
        !VisibleText.isBlank(name)
            && name.codePointCount(0, name.length()) <= MAX_DISPLAY_NAME
            && name.codePoints().noneMatch(AccountRules::isControlOrSurrogate);
    return wellFormed ? Optional.of(name) : Optional.empty();
  }

  /**
   * An e-mail address as it is kept: in narrow letters, without white space around it. Only its
   * form is looked at, and that generously: whether it takes mail is seen when some is sent.
   */
  public static Optional<String> email(String text) {
    if (text.length() > 4 * MAX_EMAIL) {
      return Optional.empty();
    }
    String address = Normalizer.normalize(text, Normalizer.Form.NFKC).strip();
    return address.length() <= MAX_EMAIL && EMAIL.matcher(address).matches()
        ? Optional.of(address)
        : Optional.empty();
  }

  /** Whether this may be a password: 8 to 256 code points in the form in which it is compared. */
  public static boolean isPassword(String text) {
    String password = OpaqueString.of(text);
    int length = password.codePointCount(0, password.length());
    return length >= MIN_PASSWORD && length <= MAX_PASSWORD;
  }

  private static boolean inUsername(int c) {
    int type = Character.getType(c);
    return Character.isLetterOrDigit(c)
        || type == Character.NON_SPACING_MARK
        || type == Character.COMBINING_SPACING_MARK
        || c == '.'
        || c == '_'
        || c == '-';
  }

  private static boolean isControlOrSurrogate(int c) {
    int type = Character.getType(c);
    return type == Character.CONTROL
        || type == Character.SURROGATE
        || type == Character.LINE_SEPARATOR
        || type == Character.PARAGRAPH_SEPARATOR;
  }
}
