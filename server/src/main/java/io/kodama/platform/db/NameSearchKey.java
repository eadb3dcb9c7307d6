package io.kodama.platform.db;

import io.kodama.model.SearchFolding;
import io.kodama.model.spelling.Umlauts;
import java.lang.Character.UnicodeScript;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Builds the keys for substring search on names. A key holds the {@linkplain SearchFolding folded}
 * name and its likely typed variants, each between line breaks. A match after a line break is
 * therefore the start of a name, and a match after a space is the start of a word.
 */
public final class NameSearchKey {

  private static final Pattern SEPARATORS = Pattern.compile("[\\p{P}\\s]+");

  private NameSearchKey() {}

  /** Returns the key for a user or room with these names. */
  public static String of(String... names) {
    Set<String> lines = new LinkedHashSet<>();
    for (String name : names) {
      String folded = SearchFolding.of(name);
      String words = SEPARATORS.matcher(folded).replaceAll(" ").strip();
      lines.add(folded);
      lines.add(removeCjkSpaces(folded));
      lines.add(words);
      lines.add(removeCjkSpaces(words));
      lines.add(SearchFolding.of(Umlauts.expand(name)));
    }
    lines.remove("");
    return "\n" + String.join("\n", lines) + "\n";
  }

  /** Returns the substring to look for in keys, which is empty for a blank query. */
  public static String normalizeQuery(String query) {
    return removeCjkSpaces(SearchFolding.of(query));
  }

  /** Removes the optional spaces in Japanese names: 田中 太郎 becomes 田中太郎. */
  private static String removeCjkSpaces(String text) {
    StringBuilder result = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      boolean between = i > 0 && i + 1 < text.length() && text.charAt(i) == ' ';
      if (!between
          || !isUnsegmented(text.codePointBefore(i))
          || !isUnsegmented(text.codePointAt(i + 1))) {
        result.append(text.charAt(i));
      }
    }
    return result.toString();
  }

  /** Returns whether the character belongs to a script that is written without spaces. */
  private static boolean isUnsegmented(int c) {
    UnicodeScript script = UnicodeScript.of(c);
    return script == UnicodeScript.HAN
        || script == UnicodeScript.HIRAGANA
        || script == UnicodeScript.KATAKANA
        || c == 'ー';
  }
}
