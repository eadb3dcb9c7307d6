package io.kodama.model;

import java.util.BitSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds emoji shortcodes such as {@code :tada:}, like the web app's {@code markdown/shortcodes.ts}.
 * Takes linear time. Thread-safe.
 */
public final class Shortcodes {

  /** The name may have an apostrophe and a skin tone, as in Slack. */
  private static final Pattern SHORTCODE =
      Pattern.compile(
          ":(?=([\\p{L}\\p{M}\\p{N}_+'-]{1,100}+(?:::skin-tone-[2-6](?:-[2-6])?)?):(?!(?<=\\d:)\\d))");

  /** What makes the next colon a separator, as in {@code a:b:c} and {@code [[:space:]]}. */
  private static final Pattern SEPARATED =
      Pattern.compile("(?:[\\p{LC}\\p{N}:：/\\\\\\]})=$%@#&+-]|[\\w\\[\\]]\\[)\\z");

  private Shortcodes() {}

  /**
   * Replaces the shortcodes outside of code and addresses.
   *
   * @param byName returns the replacement for a name without its colons
   */
  public static String replace(String text, UnaryOperator<String> byName) {
    Matcher shortcode = SHORTCODE.matcher(text);
    if (!shortcode.find()) {
      return text;
    }
    BitSet literal = TextSpans.offsets(TextSpans.in(text));
    Matcher separated = SEPARATED.matcher(text);
    StringBuilder result = new StringBuilder();
    int end = 0;
    do {
      int from = shortcode.start();
      boolean mayStart =
          from == end || (from > end && !separated.region(Math.max(0, from - 2), from).find());
      if (mayStart && !literal.get(from)) {
        result.append(text, end, from).append(byName.apply(shortcode.group(1)));
        end = shortcode.end(1) + 1;
      }
    } while (shortcode.find());
    return result.append(text, end, text.length()).toString();
  }
}
