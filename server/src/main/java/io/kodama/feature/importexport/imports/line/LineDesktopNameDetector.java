package io.kodama.feature.importexport.imports.line;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the author's name in a LINE desktop export, where only a space separates name and text. A
 * two-word name is recognized when the same second word always follows the first. Not thread-safe.
 */
final class LineDesktopNameDetector {

  /** Minimum number of occurrences needed to recognize a two-word name. */
  private static final int MIN_OCCURRENCES = 3;

  /** System notices, which look like user messages because they contain spaces. */
  private static final Pattern NOTICE =
      Pattern.compile(
          ".*(unsent a message|(joined|left|created) the (group|chat)|(added|invited) .* to the group"
              + "|changed the group('s)? (name|photo|icon).*"
              + "|メッセージの送信を取り消しました|グループに参加しました|グループを退会しました"
              + "|グループに追加しました|グループを作成しました|グループに招待しました|退会させました"
              + "|(グループ名|グループアイコン|グループのアイコン)を.*変更しました)[.。]?");

  private static final int MAX_NOTICE_LENGTH = 300;

  /** LINE allows 20 characters in a name and 5,000 members in a chat. */
  private static final int MAX_WORD_LENGTH = 100;

  private static final int MAX_NAMES = 10_000;

  private final Map<String, Set<String>> secondWords = new HashMap<>();
  private final Map<String, Integer> counts = new HashMap<>();

  static boolean isNotice(String rest) {
    return rest.indexOf(' ') < 0
        || (rest.length() <= MAX_NOTICE_LENGTH && NOTICE.matcher(rest).matches());
  }

  void learn(String rest) {
    if (!isNotice(rest)) {
      String[] words = rest.split(" ", 3);
      if (words[0].length() > MAX_WORD_LENGTH
          || (counts.size() >= MAX_NAMES && !counts.containsKey(words[0]))) {
        return;
      }
      counts.merge(words[0], 1, Integer::sum);
      Set<String> following = secondWords.computeIfAbsent(words[0], word -> new HashSet<>());
      if (following.size() < 2) {
        following.add(
            words.length == 3 && !words[2].isBlank() && words[1].length() <= MAX_WORD_LENGTH
                ? words[1]
                : "");
      }
    }
  }

  /** Returns the length of the name at the start of a line. */
  int nameLength(String rest) {
    int end = rest.indexOf(' ');
    String first = rest.substring(0, end);
    Set<String> following = secondWords.getOrDefault(first, Set.of());
    return following.size() == 1
            && !following.contains("")
            && counts.getOrDefault(first, 0) >= MIN_OCCURRENCES
        ? rest.indexOf(' ', end + 1)
        : end;
  }
}
