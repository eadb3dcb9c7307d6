package io.kodama.feature.importexport.imports.line;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Who wrote a line, where only blanks stand between a name and a text. A name of two words shows
 * itself by the second, which follows the first each time. One thread.
 */
final class ComputerNames {

  /** So often at least. */
  private static final int OFTEN = 3;

  /** What the application tells, though blanks make it look like somebody's words. */
  private static final Pattern NOTICE =
      Pattern.compile(
          ".*(unsent a message|(joined|left|created) the (group|chat)|(added|invited) .* to the group"
              + "|changed the group('s)? (name|photo|icon).*"
              + "|メッセージの送信を取り消しました|グループに参加しました|グループを退会しました"
              + "|グループに追加しました|グループを作成しました|グループに招待しました|退会させました"
              + "|(グループ名|グループアイコン|グループのアイコン)を.*変更しました)[.。]?");

  private static final int LONGEST_NOTICE = 300;

  /** LINE allows 20 characters in a name and 5,000 members in a chat. */
  private static final int LONGEST_WORD = 100;

  private static final int MOST_NAMES = 10_000;

  private final Map<String, Set<String>> seconds = new HashMap<>();
  private final Map<String, Integer> counts = new HashMap<>();

  static boolean isNotice(String rest) {
    return rest.indexOf(' ') < 0
        || (rest.length() <= LONGEST_NOTICE && NOTICE.matcher(rest).matches());
  }

  void learn(String rest) {
    if (!isNotice(rest)) {
      String[] words = rest.split(" ", 3);
      if (words[0].length() > LONGEST_WORD
          || (counts.size() >= MOST_NAMES && !counts.containsKey(words[0]))) {
        return;
      }
      counts.merge(words[0], 1, Integer::sum);
      Set<String> following = seconds.computeIfAbsent(words[0], word -> new HashSet<>());
      if (following.size() < 2) {
        following.add(
            words.length == 3 && !words[2].isBlank() && words[1].length() <= LONGEST_WORD
                ? words[1]
                : "");
      }
    }
  }

  /** How long the name is at the beginning of a line. */
  int length(String rest) {
    int end = rest.indexOf(' ');
    String first = rest.substring(0, end);
    Set<String> following = seconds.getOrDefault(first, Set.of());
    return following.size() == 1
            && !following.contains("")
            && counts.getOrDefault(first, 0) >= OFTEN
        ? rest.indexOf(' ', end + 1)
        : end;
  }
}
