package io.kodama.feature.notifications.keywords;

import io.kodama.core.rules.WordPatterns;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds keywords in a text, in time logarithmic in their number. Unlike an automaton, the sorted
 * map needs no rebuild for a new keyword, and no node for each character. Not thread-safe.
 */
final class KeywordIndex {

  /** The spellings of each pattern. */
  private final NavigableMap<String, Set<String>> patterns = new TreeMap<>();

  private boolean needsAccents;

  void add(String keyword) {
    needsAccents |= WordPatterns.needsAccents(keyword);
    for (String pattern : WordPatterns.allOf(keyword)) {
      patterns.computeIfAbsent(pattern, _ -> new HashSet<>(2)).add(keyword);
    }
  }

  /** Returns the keywords that occur in any of the texts, as they were added. */
  Set<String> findIn(List<String> texts) {
    Set<String> found = new HashSet<>();
    for (String text : texts) {
      String folded = WordPatterns.ofText(text, needsAccents);
      for (int start = 0; start < folded.length(); start++) {
        collectAt(folded, start, found);
      }
    }
    return found;
  }

  private void collectAt(String text, int start, Set<String> found) {
    for (int end = start + 1; end <= text.length(); end++) {
      String prefix = text.substring(start, end);
      Map.Entry<String, Set<String>> next = patterns.ceilingEntry(prefix);
      if (next == null || !next.getKey().startsWith(prefix)) {
        return;
      }
      if (next.getKey().length() == prefix.length()) {
        found.addAll(next.getValue());
      }
    }
  }
}
