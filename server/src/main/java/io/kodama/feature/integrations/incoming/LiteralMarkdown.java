package io.kodama.feature.integrations.incoming;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kodama.model.CodePoints;
import io.kodama.model.VisibleText;
import io.kodama.model.text.CharClasses;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Writes untrusted text into a message so that it forms no mention, link, emoji, emphasis or block.
 *
 * <p>Words that could be syntax become inline code. Backslashes cannot do this job: they escape no
 * mention or URL, and clients display those that turn out to be unnecessary. A result is one line
 * of about three times {@code maxLength} at most, and must follow a space, a line start or the
 * opening bracket of a link. Thread-safe.
 */
final class LiteralMarkdown {

  private static final int MAX_URL_LENGTH = 400;

  private static final Pattern SPACES = Pattern.compile("[" + CharClasses.SPACE + "\\p{Cc}]++");
  private static final Pattern UNPAIRED_SURROGATE = Pattern.compile("\\p{Cs}");

  /** A phrase in backticks counts as one word. */
  private static final Pattern WORD = Pattern.compile("(?:`[^`]*+`|[^ ])++");

  private static final Pattern INLINE_SYNTAX =
      Pattern.compile(
          String.join(
              "|",
              "[@＠*`|\\\\]|~~|]\\(",
              "(?<![a-z0-9])_|_(?![a-z0-9])", // but not snake_case
              "://|mailto:|tel:",
              "[:：][^:：]++[:：]"), // an emoji shortcode
          Pattern.CASE_INSENSITIVE);

  private static final Pattern BLOCK_MARKER = Pattern.compile(">.*|[-+]|\\d++[.)]");
  private static final Pattern UNSAFE_IN_LABEL = Pattern.compile("[\\[\\]:：]");
  private static final Pattern BACKTICKS = Pattern.compile("`++");

  /** The origin, which has no credentials, and the rest. */
  private static final Pattern URL =
      Pattern.compile("(https?://[A-Za-z0-9][A-Za-z0-9.-]*+(?::\\d{1,5})?)(/.*)?");

  private static final Pattern UNSAFE_IN_URL = Pattern.compile("[^\\w.~/?#=&%+-]");
  private static final HexFormat PERCENT = HexFormat.of().withPrefix("%").withUpperCase();

  private LiteralMarkdown() {}

  /**
   * Returns a text as prose, or an empty string if it is blank.
   *
   * @param maxLength in code points, including the ellipsis that marks a cut
   */
  static String text(String text, int maxLength) {
    List<String> parts = new ArrayList<>();
    // Adjacent words share one code span.
    List<String> syntax = new ArrayList<>();
    for (String word :
        WORD.matcher(oneLine(text, maxLength)).results().map(MatchResult::group).toList()) {
      boolean isFirst = parts.isEmpty() && syntax.isEmpty();
      if (INLINE_SYNTAX.matcher(word).find() || (isFirst && BLOCK_MARKER.matcher(word).matches())) {
        syntax.add(word);
      } else {
        moveAsCode(syntax, parts);
        parts.add(word);
      }
    }
    moveAsCode(syntax, parts);
    return String.join(" ", parts);
  }

  /** Like {@link #text}, but the whole text is code. */
  static String code(String text, int maxLength) {
    String line = oneLine(text, maxLength);
    return line.isEmpty() ? "" : codeSpan(line);
  }

  /** Like {@link #text}, for a name that can be the label of a link or precede a colon. */
  static String label(String text, int maxLength) {
    return UNSAFE_IN_LABEL.matcher(text).find() ? code(text, maxLength) : text(text, maxLength);
  }

  /**
   * Returns a link, or only its label if the URL is not HTTP or HTTPS or is too long.
   *
   * @param label Markdown
   */
  static String link(String label, String url) {
    var parts = URL.matcher(url);
    if (url.length() > MAX_URL_LENGTH || !parts.matches()) {
      return label;
    }
    String encoded =
        parts.group(1)
            + UNSAFE_IN_URL
                .matcher(url.substring(parts.end(1)))
                .replaceAll(unsafe -> PERCENT.formatHex(unsafe.group().getBytes(UTF_8)));
    return encoded.length() > MAX_URL_LENGTH ? label : "[" + label + "](" + encoded + ")";
  }

  private static String oneLine(String text, int maxLength) {
    String storable = UNPAIRED_SURROGATE.matcher(text).replaceAll("\uFFFD");
    String line = SPACES.matcher(VisibleText.normalizeName(storable)).replaceAll(" ").strip();
    if (VisibleText.isBlank(line)) {
      return "";
    }
    return line.codePointCount(0, line.length()) <= maxLength
        ? line
        : CodePoints.truncate(line, maxLength - 1).strip() + "…";
  }

  private static void moveAsCode(List<String> words, List<String> parts) {
    if (!words.isEmpty()) {
      parts.add(codeSpan(String.join(" ", words)));
      words.clear();
    }
  }

  private static String codeSpan(String line) {
    int longest =
        BACKTICKS.matcher(line).results().mapToInt(r -> r.end() - r.start()).max().orElse(0);
    // A single backtick near an acute accent is part of an emoticon.
    if (longest == 0 && !line.contains("´")) {
      return "`" + line + "`";
    }
    String delimiter = "`".repeat(Math.max(2, longest + 1));
    return delimiter + " " + line + " " + delimiter;
  }
}
