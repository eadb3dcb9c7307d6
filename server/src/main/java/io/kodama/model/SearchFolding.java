package io.kodama.model;

import java.lang.Character.UnicodeScript;
import java.text.Normalizer;
import java.util.Locale;

/**
 * Normalizes names for search, so that texts that look the same or are typed the same compare
 * equal. It ignores width, case, accents, hiragana versus katakana, Unicode composition, the kind
 * and number of spaces, old versus new kanji forms, variants of Arabic letters and digits, and
 * invisible characters. か and が stay distinct. Thread-safe.
 */
public final class SearchFolding {

  /** Letters that Unicode does not decompose, and the characters that are typed instead. */
  private static final String NON_DECOMPOSING = "æøœđðħłŋþŧ’ٱىة";

  private static final String[] TRANSLITERATIONS = {
    "ae", "o", "oe", "d", "d", "h", "l", "n", "th", "t", "'", "ا", "ي", "ه"
  };

  /** Kanji variants, mostly used in names, and their common forms. */
  private static final String VARIANT_KANJI = "髙﨑濵濱邉邊澤齋齊桒栁德惠廣國眞瀨條學榮櫻龍嶋嶌槇曾藏緖淸臺";

  private static final String COMMON_KANJI = "高崎浜浜辺辺沢斎斉桑柳徳恵広国真瀬条学栄桜竜島島槙曽蔵緒清台";

  /** The kana sound marks, which are not accents: か and が are different letters. */
  private static final int VOICED = 0x3099;

  private static final int SEMI_VOICED = 0x309A;

  private static final int KATAKANA_TO_HIRAGANA = 0x60;

  /** Stretches an Arabic word without changing it. */
  private static final int TATWEEL = 0x640;

  private SearchFolding() {}

  /** Returns the folded text without leading or trailing white space. Idempotent. */
  public static String of(String text) {
    // NFKD would turn a standalone sound mark into a space and a combining mark.
    String joined = text.replace('\u309B', (char) VOICED).replace('\u309C', (char) SEMI_VOICED);
    String decomposed = Normalization.of(joined, Normalizer.Form.NFKD).toUpperCase(Locale.ROOT);
    StringBuilder folded = new StringBuilder(decomposed.length());
    Normalization.of(decomposed, Normalizer.Form.NFKD)
        .codePoints()
        .filter(c -> !isAccent(c) && !isFiller(c))
        .forEach(c -> append(folded, Character.toLowerCase(c)));
    int end = folded.length();
    while (end > 0 && folded.charAt(end - 1) == ' ') {
      end--;
    }
    return Normalization.of(folded.substring(0, end), Normalizer.Form.NFC);
  }

  /** Returns true for characters that never distinguish two words. */
  static boolean isFiller(int c) {
    return c == TATWEEL || VisibleText.isIgnorable(c);
  }

  private static void append(StringBuilder folded, int c) {
    int whole = NON_DECOMPOSING.indexOf(c);
    if (whole >= 0) {
      folded.append(TRANSLITERATIONS[whole]);
    } else if (VisibleText.isSpace(c) || Character.isISOControl(c)) {
      if (!folded.isEmpty() && folded.charAt(folded.length() - 1) != ' ') {
        folded.append(' ');
      }
    } else if (c >= 0x660 && c <= 0x6F9 && Character.isDigit(c)) {
      folded.append(Character.digit(c, 10));
    } else if (isKatakana(c)) {
      folded.append((char) (c - KATAKANA_TO_HIRAGANA));
    } else {
      folded.appendCodePoint(c == 0x20BB7 ? '吉' : c < 0x10000 ? commonKanjiForm((char) c) : c);
    }
  }

  /** Returns the common form of a kanji, such as 高 for 髙. */
  static char commonKanjiForm(char kanji) {
    int old = kanji < 0x4E00 ? -1 : VARIANT_KANJI.indexOf(kanji);
    return old < 0 ? kanji : COMMON_KANJI.charAt(old);
  }

  /** Returns true for katakana that have a hiragana at the same offset in its block. */
  private static boolean isKatakana(int c) {
    return (c >= 0x30A1 && c <= 0x30F6) || c == 0x30FD || c == 0x30FE;
  }

  /**
   * Returns true for script-independent marks and for Hebrew and Arabic points, which are usually
   * omitted. The vowel marks of Indic and Thai scripts are not accents.
   */
  private static boolean isAccent(int c) {
    if (Character.getType(c) != Character.NON_SPACING_MARK || c == VOICED || c == SEMI_VOICED) {
      return false;
    }
    UnicodeScript script = UnicodeScript.of(c);
    return script == UnicodeScript.INHERITED
        || script == UnicodeScript.HEBREW
        || script == UnicodeScript.ARABIC;
  }
}
