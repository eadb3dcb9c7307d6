package io.kodama.platform.db;

import io.kodama.model.Folding;
import java.lang.Character.UnicodeScript;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What is kept of names to find them by any part: on a line each, between line ends, the
 * {@linkplain Folding folded} name and what people may type for it. So a part behind a line end
 * begins a name, and one behind a blank begins a word.
 */
public final class SearchKey {

  private static final Pattern SIGNS = Pattern.compile("[\\p{P}\\s]+");

  private SearchKey() {}

  /** The key of somebody or something with these names. */
  public static String of(String... names) {
    Set<String> lines = new LinkedHashSet<>();
    for (String name : names) {
      String folded = Folding.of(name);
      String words = SIGNS.matcher(folded).replaceAll(" ").strip();
      lines.add(folded);
      lines.add(closed(folded));
      lines.add(words);
      lines.add(closed(words));
    }
    lines.remove("");
    return "\n" + String.join("\n", lines) + "\n";
  }

  /** What to look for in keys when somebody typed this; empty when it is nothing. */
  public static String part(String query) {
    return closed(Folding.of(query));
  }

  /** Without the blanks that Japanese names are written with or without: 田中 太郎, 田中太郎. */
  private static String closed(String text) {
    StringBuilder closed = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      boolean between = i > 0 && i + 1 < text.length() && text.charAt(i) == ' ';
      if (!between || !isClose(text.codePointBefore(i)) || !isClose(text.codePointAt(i + 1))) {
        closed.append(text.charAt(i));
      }
    }
    return closed.toString();
  }

  /** Whether it is written without blanks around it. */
  private static boolean isClose(int c) {
    UnicodeScript script = UnicodeScript.of(c);
    return script == UnicodeScript.HAN
        || script == UnicodeScript.HIRAGANA
        || script == UnicodeScript.KATAKANA
        || c == 'ー';
  }
}
