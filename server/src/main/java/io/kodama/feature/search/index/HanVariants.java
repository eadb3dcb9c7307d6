package io.kodama.feature.search.index;

import com.ibm.icu.text.Transliterator;
import io.kodama.model.SearchFolding;
import java.lang.Character.UnicodeScript;
import java.util.List;
import java.util.stream.Stream;

/** Converts between Simplified and Traditional Chinese. Thread-safe. */
final class HanVariants {

  private HanVariants() {}

  /** Loaded by the first Chinese query, because compiling the rules takes about a second. */
  private static final class Rules {
    static final List<Transliterator> BOTH_WAYS =
        List.of(Transliterator.getInstance("Hans-Hant"), Transliterator.getInstance("Hant-Hans"));
  }

  /** Returns a folded run, followed by its other spellings. All have the same length. */
  static List<String> of(String run) {
    if (!hasScript(run, UnicodeScript.HAN) || hasScript(run, UnicodeScript.HIRAGANA)) {
      return List.of(run);
    }
    return Stream.concat(
            Stream.of(run),
            Rules.BOTH_WAYS.stream().map(rules -> SearchFolding.of(rules.transliterate(run))))
        .filter(text -> text.codePoints().count() == run.codePoints().count())
        .distinct()
        .toList();
  }

  private static boolean hasScript(String text, UnicodeScript script) {
    return text.codePoints().anyMatch(c -> UnicodeScript.of(c) == script);
  }
}
