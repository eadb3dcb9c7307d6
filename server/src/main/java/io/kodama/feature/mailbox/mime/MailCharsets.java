package io.kodama.feature.mailbox.mime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.mail.internet.MimeUtility;
import java.nio.charset.Charset;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decodes the text of emails, whose charset is often missing or wrong. */
final class MailCharsets {

  private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");
  private static final Charset WINDOWS_31J = Charset.forName("windows-31j");
  private static final Charset EUC_JP = Charset.forName("x-eucJP-Open");
  private static final Charset ISO_2022_JP = Charset.forName("x-windows-iso2022jp");

  private static final char REPLACEMENT = '\uFFFD';
  private static final Pattern JIS_ESCAPE = Pattern.compile("\\e(?:\\$[B@]|\\(I)");
  private static final Pattern KANA = Pattern.compile("[ぁ-ヶ]{2}");

  private MailCharsets() {}

  /**
   * @param label the declared charset, or an empty string
   */
  static String decode(byte[] bytes, String label) {
    Optional<Charset> declared = find(label);
    if (declared.filter(charset -> charset.name().matches("UTF-(16|32).*")).isPresent()) {
      return new String(bytes, declared.get());
    }
    String latin = new String(bytes, ISO_8859_1);
    if (JIS_ESCAPE.matcher(latin).find()) {
      return decodeJis(bytes);
    }
    // Text in another charset is rarely valid UTF-8, so this outweighs the label.
    String utf8 = new String(bytes, UTF_8);
    if (!utf8.equals(latin) && isValid(utf8)) {
      return utf8;
    }
    Optional<String> labeled = declared.map(charset -> new String(bytes, charset));
    return labeled
        .filter(MailCharsets::isValid)
        .or(() -> guessJapanese(bytes))
        .or(() -> labeled)
        .orElseGet(() -> new String(bytes, WINDOWS_1252));
  }

  /** Some servers quote a JIS subject in a UTF-8 text. */
  private static String decodeJis(byte[] bytes) {
    String utf8 = new String(bytes, UTF_8);
    return utf8.length() < bytes.length && isValid(utf8) ? utf8 : new String(bytes, ISO_2022_JP);
  }

  private static Optional<String> guessJapanese(byte[] bytes) {
    return Stream.of(EUC_JP, WINDOWS_31J)
        .map(charset -> new String(bytes, charset))
        .filter(text -> isValid(text) && KANA.matcher(text).find())
        .findFirst();
  }

  static boolean isValid(String decoded) {
    return decoded.indexOf(REPLACEMENT) < 0;
  }

  /** Senders use the Windows extensions, such as ① and ㈱, under the name of the standard. */
  private static Optional<Charset> find(String label) {
    String name = label.toLowerCase(Locale.ROOT);
    if (name.isEmpty() || name.equals("us-ascii")) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          switch (name) {
            case "shift_jis", "shift-jis", "sjis", "x-sjis", "cp932" -> WINDOWS_31J;
            case "iso-2022-jp" -> ISO_2022_JP;
            case "euc-jp" -> EUC_JP;
            case "iso-8859-1" -> WINDOWS_1252;
            case "euc-kr", "ks_c_5601-1987" -> Charset.forName("x-windows-949");
            default -> Charset.forName(MimeUtility.javaCharset(name));
          });
    } catch (IllegalArgumentException unknown) {
      return Optional.empty();
    }
  }
}
