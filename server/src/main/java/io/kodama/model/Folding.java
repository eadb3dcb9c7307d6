package io.kodama.model;

import java.lang.Character.UnicodeScript;
import java.text.Normalizer;
import java.util.Locale;

/**
 * The form in which names are looked for: what people see as the same text, or would type for it,
 * is the same here. Width, case, accents, hiragana and katakana, one way of composing a letter or
 * another, kinds and numbers of blanks, old and new forms of a kanji, and what cannot be seen make
 * no difference; か and が do. Any thread.
 */
public final class Folding {

  /** Letters that Unicode does not take apart, and what is typed for them. */
  private static final String WHOLE = "æøœđðħłŋþŧ";

  private static final String[] TYPED = {"ae", "o", "oe", "d", "d", "h", "l", "n", "th", "t"};

  /** Forms of the same kanji, most of them in names, and the one that is mostly typed. */
  private static final String OLD = "髙﨑濵濱邉邊澤齋齊桒栁德惠廣國眞瀨條學榮櫻龍嶋嶌槇曾藏緖淸";

  private static final String NEW = "高崎浜浜辺辺沢斎斉桑柳徳恵広国真瀬条学栄桜竜島島槙曽蔵緒清";

  /** The sound marks of kana, which are no accents: か and が are two letters. */
  private static final int VOICED = 0x3099;

  private static final int SEMI_VOICED = 0x309A;

  private static final int KATAKANA_TO_HIRAGANA = 0x60;

  private Folding() {}

  /** Without white space at its ends; folding twice changes nothing. */
  public static String of(String text) {
    // Sound marks that stand alone would become a blank and a mark.
    String joined = text.replace('\u309B', (char) VOICED).replace('\u309C', (char) SEMI_VOICED);
    String apart = Normalization.of(joined, Normalizer.Form.NFKD).toUpperCase(Locale.ROOT);
    StringBuilder folded = new StringBuilder(apart.length());
    Normalization.of(apart, Normalizer.Form.NFKD)
        .codePoints()
        .filter(c -> !isAccent(c) && !VisibleText.isIgnorable(c))
        .forEach(c -> append(folded, Character.toLowerCase(c)));
    int end = folded.length();
    while (end > 0 && folded.charAt(end - 1) == ' ') {
      end--;
    }
    return Normalization.of(folded.substring(0, end), Normalizer.Form.NFC);
  }

  private static void append(StringBuilder folded, int c) {
    int whole = WHOLE.indexOf(c);
    if (whole >= 0) {
      folded.append(TYPED[whole]);
    } else if (VisibleText.isSpace(c) || Character.isISOControl(c)) {
      if (!folded.isEmpty() && folded.charAt(folded.length() - 1) != ' ') {
        folded.append(' ');
      }
    } else if (isKatakana(c)) {
      folded.append((char) (c - KATAKANA_TO_HIRAGANA));
    } else {
      folded.appendCodePoint(c == 0x20BB7 ? '吉' : c < 0x10000 ? newForm((char) c) : c);
    }
  }

  /** The form that is mostly typed: 高 for 髙. */
  static char newForm(char kanji) {
    int old = kanji < 0x4E00 ? -1 : OLD.indexOf(kanji);
    return old < 0 ? kanji : NEW.charAt(old);
  }

  /** Those that have a hiragana in the same place of its block. */
  private static boolean isKatakana(int c) {
    return (c >= 0x30A1 && c <= 0x30F6) || c == 0x30FD || c == 0x30FE;
  }

  /**
   * Marks that any letter may have, and the points of Hebrew and Arabic, which are mostly left out.
   * The vowels of Indian and Thai scripts are marks too, and no accents.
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
