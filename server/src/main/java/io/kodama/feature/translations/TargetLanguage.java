package io.kodama.feature.translations;

import io.kodama.feature.models.LanguageTags;
import java.lang.Character.UnicodeScript;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The reader's language, and what the script of a text proves about it.
 *
 * @param name in English, such as "Chinese (Traditional)"
 */
record TargetLanguage(Locale locale, String name) {

  /** The languages whose script identifies them. */
  private static final Map<String, UnicodeScript> UNIQUE_SCRIPTS =
      scripts(
          "ko:Hang th:Thai el:Grek he:Hebr ka:Geor hy:Armn km:Khmr lo:Laoo my:Mymr ta:Taml te:Telu"
              + " kn:Knda ml:Mlym gu:Gujr pa:Guru si:Sinh");

  /** The languages that share a script other than Latin. */
  private static final Map<String, UnicodeScript> SHARED_SCRIPTS =
      scripts(
          "ja,zh,yue:Hani ru,uk,be,bg,mk,sr,kk,ky,mn,tg:Cyrl ar,fa,ur,ps:Arab hi,mr,ne:Deva"
              + " bn,as:Beng am,ti:Ethi");

  /** The approximate number of letters that carry as much as a word or a Chinese character. */
  private static final int LETTERS_PER_WORD = 3;

  TargetLanguage(Locale locale) {
    this(locale, locale.getDisplayName(Locale.ENGLISH));
  }

  static Optional<TargetLanguage> parse(String tag) {
    return LanguageTags.parse(tag).map(TargetLanguage::new);
  }

  /** Returns the ISO 639 code. */
  String code() {
    return locale.getLanguage();
  }

  String tag() {
    return locale.toLanguageTag();
  }

  /** Returns whether a model means this language by a tag or an English name. */
  boolean isNamedBy(String answer) {
    return Locale.forLanguageTag(answer).getLanguage().equals(locale.getLanguage())
        || answer.equalsIgnoreCase(locale.getDisplayLanguage(Locale.ENGLISH));
  }

  /** Returns false for a text without letters, and for one whose script proves this language. */
  boolean mayDifferFrom(String text) {
    Letters letters = Letters.in(text);
    if (locale.getLanguage().equals("ja")) {
      int hiragana = letters.of(UnicodeScript.HIRAGANA);
      int katakana = letters.of(UnicodeScript.KATAKANA);
      int han = letters.of(UnicodeScript.HAN);
      // Other languages quote Japanese nouns, but only Japanese has its grammar in hiragana.
      return han > 10 * (hiragana + katakana) || letters.spacedWords > hiragana + katakana / 2;
    }
    UnicodeScript unique = UNIQUE_SCRIPTS.get(locale.getLanguage());
    return unique == null
        ? !letters.counts.isEmpty()
        : letters.weightOf(unique) < letters.weightExcept(unique);
  }

  /**
   * Returns whether the script allows that a text is in this language. A language with a requested
   * script, such as Traditional Chinese, is always converted.
   */
  boolean mayBeLanguageOf(String text) {
    String code = locale.getLanguage();
    UnicodeScript script =
        UNIQUE_SCRIPTS.getOrDefault(code, SHARED_SCRIPTS.getOrDefault(code, UnicodeScript.LATIN));
    Letters letters = Letters.in(text);
    return locale.getScript().isEmpty() && letters.weightOf(script) >= letters.weightExcept(script);
  }

  /**
   * @param counts the number of letters by script
   * @param spacedWords the number of words in scripts that Japanese does not use
   */
  private record Letters(Map<UnicodeScript, Integer> counts, int spacedWords) {
    private static final Set<UnicodeScript> JAPANESE =
        Set.of(UnicodeScript.HAN, UnicodeScript.HIRAGANA, UnicodeScript.KATAKANA);

    static Letters in(String text) {
      Map<UnicodeScript, Integer> counts = new EnumMap<>(UnicodeScript.class);
      int words = 0;
      UnicodeScript previous = UnicodeScript.COMMON;
      for (int c : text.codePoints().toArray()) {
        UnicodeScript script = Character.isLetter(c) ? UnicodeScript.of(c) : UnicodeScript.COMMON;
        if (script != UnicodeScript.COMMON) {
          counts.merge(script, 1, Integer::sum);
          words += script == previous || JAPANESE.contains(script) ? 0 : 1;
        }
        previous = script;
      }
      return new Letters(counts, words);
    }

    int of(UnicodeScript script) {
      return counts.getOrDefault(script, 0);
    }

    int weightOf(UnicodeScript script) {
      boolean isDense = JAPANESE.contains(script) || script == UnicodeScript.HANGUL;
      return of(script) * (isDense ? LETTERS_PER_WORD : 1);
    }

    int weightExcept(UnicodeScript script) {
      return counts.keySet().stream().mapToInt(this::weightOf).sum() - weightOf(script);
    }
  }

  private static Map<String, UnicodeScript> scripts(String table) {
    Map<String, UnicodeScript> scripts = new HashMap<>();
    for (String row : table.split(" ", -1)) {
      int colon = row.indexOf(':');
      for (String language : row.substring(0, colon).split(",", -1)) {
        scripts.put(language, UnicodeScript.forName(row.substring(colon + 1)));
      }
    }
    return Map.copyOf(scripts);
  }
}
