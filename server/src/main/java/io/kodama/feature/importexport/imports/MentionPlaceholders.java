package io.kodama.feature.importexport.imports;

import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Placeholders for mentions in imported text, used until the local usernames are known. They are
 * delimited by Unicode noncharacters, which cleaned text never contains.
 */
public final class MentionPlaceholders {

  private static final Pattern PLACEHOLDER =
      Pattern.compile("\uFDD0([^\uFDD0\uFDD1]*)\uFDD1([^\uFDD0\uFDD1]*)\uFDD1");

  /** Characters that cannot be stored, and noncharacters that Unicode reserves for internal use. */
  private static final Pattern UNUSABLE =
      Pattern.compile(
          "[\0\uFDD0-\uFDEF]|[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]");

  private MentionPlaceholders() {}

  /**
   * Returns a placeholder for a mention.
   *
   * @param userId the source id of the user
   * @param fallback the text to use if the user is unknown
   */
  public static String placeholder(String userId, String fallback) {
    return '\uFDD0' + userId + '\uFDD1' + fallback + '\uFDD1';
  }

  /** Removes characters that a message cannot contain. Call before inserting placeholders. */
  public static String clean(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == 0 || Character.isSurrogate(c) || (c >= '\uFDD0' && c <= '\uFDEF')) {
        return UNUSABLE.matcher(text).replaceAll("");
      }
    }
    return text;
  }

  /** Removes only what cannot be stored: NUL and unpaired surrogates. */
  public static String storable(String text) {
    StringBuilder kept = new StringBuilder(text.length());
    text.codePoints()
        .filter(point -> point != 0 && Character.getType(point) != Character.SURROGATE)
        .forEach(kept::appendCodePoint);
    return kept.toString();
  }

  /**
   * Replaces placeholders with mentions.
   *
   * @param usernames maps a source id to a username, or to null if the user is unknown
   */
  static String resolve(String text, Function<String, @Nullable String> usernames) {
    return text.indexOf('\uFDD0') < 0
        ? text
        : PLACEHOLDER
            .matcher(text)
            .replaceAll(
                match -> {
                  String username = usernames.apply(match.group(1));
                  return Matcher.quoteReplacement(
                      username == null ? match.group(2) : "@" + username);
                });
  }
}
