package io.kodama.feature.mailbox.mime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A header field with parameters, such as Content-Type. Accepts values that lack their quotes.
 *
 * @param value the part before the parameters, in lower case
 * @param parameters by lower-case name, with one character for each byte
 */
record MimeField(String value, Map<String, String> parameters) {

  private static final int MAX_LENGTH = 4096;

  private static final Pattern VALUE = Pattern.compile("[^;\\s(]*+");
  private static final Pattern PARAMETER =
      Pattern.compile("[;\\s]([\\w*.-]++)\\s*+=\\s*+(?:\"((?:\\\\.|[^\"])*+)\"?|([^;]*+))");
  private static final Pattern QUOTED_PAIR = Pattern.compile("\\\\([\"\\\\])");
  private static final Pattern PERCENT_ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");

  static MimeField parse(String raw) {
    String field = raw.substring(0, Math.min(raw.length(), MAX_LENGTH));
    Map<String, String> parameters = new HashMap<>();
    for (Matcher found = PARAMETER.matcher(field); found.find(); ) {
      parameters.putIfAbsent(
          found.group(1).toLowerCase(Locale.ROOT),
          found.group(2) == null
              ? found.group(3).trim()
              : QUOTED_PAIR.matcher(found.group(2)).replaceAll("$1"));
    }
    String value = VALUE.matcher(field).results().findFirst().orElseThrow().group();
    return new MimeField(value.toLowerCase(Locale.ROOT), parameters);
  }

  /** Returns a parameter as it was sent, or an empty string. */
  String raw(String name) {
    return parameters.getOrDefault(name, "");
  }

  /** Returns a parameter that is encoded by RFC 2231 or, as by many clients, by RFC 2047. */
  Optional<String> text(String name) {
    String extended = parameters.getOrDefault(name + "*", raw(name + "*0*"));
    String[] charsetLanguageText = extended.split("'", 3);
    StringBuilder bytes = new StringBuilder(raw(name + "*0"));
    bytes.append(unescape(charsetLanguageText[charsetLanguageText.length - 1]));
    for (int i = 1; i < parameters.size(); i++) {
      bytes.append(raw(name + "*" + i)).append(unescape(raw(name + "*" + i + "*")));
    }
    String text =
        charsetLanguageText.length == 3
            ? MailCharsets.decode(bytes.toString().getBytes(ISO_8859_1), charsetLanguageText[0])
            : EncodedWords.decode(bytes.isEmpty() ? raw(name) : bytes.toString(), "");
    return Optional.of(text.strip()).filter(stripped -> !stripped.isEmpty());
  }

  private static String unescape(String text) {
    return PERCENT_ESCAPE
        .matcher(text)
        .replaceAll(
            escape ->
                Matcher.quoteReplacement(
                    Character.toString(HexFormat.fromHexDigits(escape.group(1)))));
  }
}
