package io.kodama.platform.document;

import java.nio.charset.Charset;
import java.util.BitSet;
import java.util.List;

/**
 * A language in a legacy encoding. It rates how plausible bytes are as its text, by the mean weight
 * of their non-ASCII characters. Unlike n-gram statistics, this also works for a few words.
 *
 * @param frequent the most frequent letters
 * @param common the other letters in everyday use
 */
record LanguageProfile(Charset charset, Script script, BitSet frequent, BitSet common) {

  enum Script {
    /** Its letters occur in words with ASCII letters. */
    LATIN,
    OTHER_ALPHABET,
    CJK
  }

  private static final double FREQUENT = 3;
  private static final double ACCENTED = 2.7;
  private static final double COMMON = 2;
  private static final double HALF_WIDTH_KANA = 1.9;
  private static final double UNUSUAL = 1;
  private static final double TIE_BREAK = 0.01;
  private static final double INVALID = -4;

  private static final String PUNCTUATION = "\u00A0€£§©®°±«»¿¡–—‘’“”„…•·×™ºª№،؛؟";

  private static final String FREQUENT_JAPANESE =
      "日一人年大十二本中長出三時行見月分後前生五間上東四今金九入学高円子外八六下来気小七山話女北午百書先名川千水半男西電校語土木聞食車何南万毎"
          + "会社員部課業務者事用品数量計合計報告資料議請求積注文発送受付確認定予約価格額単税費経理営売支払取引客様担当氏住所番号都道府県市区町村田藤"
          + "井野内容作成更新変対応連絡件方法場問題案明期限商製在庫管総開始終了備考願申込自動的国地手目実全関回通表情";
  private static final String FREQUENT_SIMPLIFIED =
      "的一是不了在人有我他这个们中来上大为和国地到以说时要就出会可也你对生能而子那得于着下自之年过发后作里用道行所然家种事成方多经么去法学如都"
          + "同现当没动面起看定天分还进好小部其些主样理心本前开但因只从想实日者意无力与长把机十第公此已工使情明性知全三又关点正业外将两高间由问很最重"
          + "并物手应向文体新己制身果加月话合回代内信表化给位次度门任常先通东提名数量品务员司报告议请单价金额费销售客户项目期号电址姓编产资料管计件王李张";
  private static final String FREQUENT_TRADITIONAL =
      "的一是不了在人有我他這個們中來上大為和國地到以說時要就出會可也你對生能而子那得於著下自之年過發後作裡用道行所然家種事成方多經麼去法學如都"
          + "同現當沒動面起看定天分還進好小部其些主樣理心本前開但因只從想實日者意無力與長把機十第公此已工使情明性知全三又關點正業外將兩高間由問很最重"
          + "並物手應向文體新己制身果加月話合回代內信表化給位次度門任常先通東提名數量品務員司報告議請單價金額費銷售客戶項目期號電址姓編產資料管計件王李張";
  private static final String FREQUENT_KOREAN =
      "이다는의에을를하가고지한로기서사은도리자대어인시수정나있일아그들해부것적으상제보주전만게스장과라요구면성니우국여소내원동했없경거비화신"
          + "문위개마무회되조연오중세계용공방학실미할관생와모치진않선유야업후물합간분입습트행된안까러말때터등년발단영결음교명재체통저금식산설당속"
          + "였었려드각작품번호름월매출액량담료견청목표확메크파택김박최세십록력변";

  /** On a tie, the first profile wins. */
  static final List<LanguageProfile> ALL =
      List.of(
          latin("windows-1252", "äöüßé"),
          latin("windows-1252", "àâçèéêëîïôùûüœ"),
          latin("windows-1252", "áéíñóúü"),
          latin("windows-1252", "àáâãçéêíóôõú"),
          latin("windows-1252", "àèéìòù"),
          latin("windows-1252", "åäæéöø"),
          latin("windows-1250", "ąćęłńóśźż"),
          latin("windows-1250", "áäčďéěíľňóôřšťúůýž"),
          latin("windows-1250", "áéíóöőúüű"),
          latin("windows-1250", "ăâîşţ"),
          latin("windows-1250", "čćđšž"),
          japanese("windows-31j"),
          cjk("x-windows-949", FREQUENT_KOREAN, decodeRange("EUC-KR", 0xB0A1, 0xC8FE)),
          cjk("GB18030", FREQUENT_SIMPLIFIED, decodeRange("GB2312", 0xB0A1, 0xD7F9)),
          japanese("x-eucJP-Open"),
          cjk("x-windows-950", FREQUENT_TRADITIONAL, decodeRange("Big5", 0xA440, 0xC67E)),
          alphabet("windows-1256", "اليمونرتبةعد", "ءآأؤإئثجحخذزسشصضطظغفقكهىپچژگکًٌٍَُِّْ"),
          alphabet("windows-1251", "оеаинтсрвл", "бгдёжзйкмпуфхцчшщъыьэюяєії"));

  private static LanguageProfile latin(String charset, String letters) {
    return new LanguageProfile(
        Charset.forName(charset), Script.LATIN, new BitSet(), setOf(letters));
  }

  private static LanguageProfile alphabet(String charset, String frequent, String common) {
    return new LanguageProfile(
        Charset.forName(charset), Script.OTHER_ALPHABET, setOf(frequent), setOf(common));
  }

  private static LanguageProfile japanese(String charset) {
    String kana = decodeRange("EUC-JP", 0xA4A1, 0xA5F6) + "ー";
    return cjk(charset, kana + FREQUENT_JAPANESE, decodeRange("EUC-JP", 0xB0A1, 0xCFD3));
  }

  /** Each national standard has a range for its common characters. */
  private static LanguageProfile cjk(String charset, String frequent, String common) {
    return new LanguageProfile(
        Charset.forName(charset), Script.CJK, setOf(frequent), setOf(common));
  }

  private static String decodeRange(String charset, int first, int last) {
    byte[] bytes = new byte[(last - first + 1) * 3];
    for (int code = first, i = 0; code <= last; code++) {
      bytes[i++] = (byte) (code >> 8);
      bytes[i++] = (byte) code;
      bytes[i++] = ' '; // ends an invalid sequence
    }
    return new String(bytes, Charset.forName(charset));
  }

  private static BitSet setOf(String letters) {
    BitSet set = new BitSet();
    letters.chars().filter(c -> c > 0x7F && c != '\uFFFD').forEach(set::set);
    return set;
  }

  double score(byte[] sample) {
    String text = "  " + new String(sample, charset) + "  ";
    double sum = 0;
    int count = 0;
    for (int i = 2; i < text.length() - 2; i++) {
      if (text.charAt(i) > 0x7F) {
        sum += weigh(text, i);
        count++;
      }
    }
    return sum / Math.max(1, count) + (common.get('ę') && looksPolish(text) ? TIE_BREAK : 0);
  }

  /** Polish ę and ń have the bytes of ê and ñ, but Romance languages rarely use k, w, y and z. */
  private static boolean looksPolish(String text) {
    long typical = text.chars().filter(c -> "kwyz".indexOf(c) >= 0).count();
    return typical * 12 > text.chars().filter(Character::isLetter).count();
  }

  private double weigh(String text, int index) {
    char c = text.charAt(index);
    char before = text.charAt(index - 1);
    char after = text.charAt(index + 1);
    if (isInvalid(c)) {
      return INVALID;
    }
    boolean touchesAscii = isAsciiLetter(before) || isAsciiLetter(after);
    if (script == Script.CJK) {
      // An accented letter and the next letter often form a valid double-byte character.
      return touchesAscii && before <= 0x7F && after <= 0x7F ? 0 : weighCjk(c);
    }
    if (PUNCTUATION.indexOf(c) >= 0) {
      boolean isInWord = Character.isLetter(before) && Character.isLetter(after) && c != '’';
      return isInWord || (before > 0x7F && after > 0x7F) ? 0 : COMMON;
    }
    if ((Character.isUpperCase(c) && Character.isLowerCase(before))
        || (Character.isLowerCase(c) && c != 'ß' && Character.isUpperCase(after))) {
      return 0;
    }
    double weight = weighLetter(Character.toLowerCase(c));
    if (script == Script.OTHER_ALPHABET) {
      boolean isCapitalized = Character.isUpperCase(c) && Character.isLetter(before);
      boolean isAlone = !Character.isLetter(before) && !Character.isLetter(after);
      return touchesAscii ? 0 : Math.min(weight, isCapitalized || isAlone ? UNUSUAL : FREQUENT);
    }
    boolean isNearAscii =
        touchesAscii
            || isAsciiLetter(text.charAt(index - 2))
            || isAsciiLetter(text.charAt(index + 2));
    return weight > 0 && isNearAscii ? ACCENTED : weight / 2;
  }

  private double weighCjk(char c) {
    if (c >= 0xFF66 && c <= 0xFF9F) {
      return frequent.get('ア') ? HALF_WIDTH_KANA : 0;
    }
    boolean isPunctuation =
        (c >= 0x3000 && c <= 0x301F) || (c >= 0xFF01 && c <= 0xFF5E) || "・“”…※①②③".indexOf(c) >= 0;
    return isPunctuation ? COMMON : weighLetter(c);
  }

  private double weighLetter(char c) {
    if (frequent.get(c)) {
      return FREQUENT;
    }
    return common.get(c) ? COMMON : 0;
  }

  /** Rates text in any language, including its ASCII characters. */
  static double scoreUnicode(String text) {
    return text.chars().mapToDouble(c -> weighUnicode((char) c)).average().orElse(0);
  }

  private static double weighUnicode(char c) {
    if (isInvalid(c) && !Character.isWhitespace(c)) {
      return INVALID;
    }
    if (c <= 0x7F) {
      return FREQUENT;
    }
    // Alphabets up to Arabic, Thai, and Vietnamese.
    double weight = c < 0x700 || (c >> 7) == (0xE00 >> 7) || (c >> 8) == 0x1E ? COMMON : 0;
    for (LanguageProfile profile : ALL) {
      weight = Math.max(weight, profile.script == Script.CJK ? profile.weighCjk(c) : 0);
    }
    return weight;
  }

  private static boolean isInvalid(char c) {
    return c == '\uFFFD'
        || Character.isISOControl(c)
        || Character.getType(c) == Character.PRIVATE_USE;
  }

  private static boolean isAsciiLetter(char c) {
    return c <= 0x7F && Character.isLetter(c);
  }
}
