package io.kodama.feature.importexport.imports;

import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * People who are named in a text, until it is known what they are called here. Signs that no text
 * has stand around them.
 */
public final class NamedPeople {

  private static final Pattern NAMED =
      Pattern.compile("\uFDD0([^\uFDD0\uFDD1]*)\uFDD1([^\uFDD0\uFDD1]*)\uFDD1");

  /** Signs that cannot be stored, or that Unicode keeps for the use within programs. */
  private static final Pattern UNUSABLE =
      Pattern.compile(
          "[\0\uFDD0-\uFDEF]|[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]");

  private NamedPeople() {}

  /**
   * @param person an id
   * @param written what stands there when nobody knows them
   */
  public static String name(String person, String written) {
    return '\uFDD0' + person + '\uFDD1' + written + '\uFDD1';
  }

  /** What can stand in a message. To be used before anybody is named. */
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
   * @param usernames by the ids of people; null for who is not known
   */
  static String settle(String text, Function<String, @Nullable String> usernames) {
    return text.indexOf('\uFDD0') < 0
        ? text
        : NAMED
            .matcher(text)
            .replaceAll(
                named -> {
                  String username = usernames.apply(named.group(1));
                  return Matcher.quoteReplacement(
                      username == null ? named.group(2) : "@" + username);
                });
  }
}
