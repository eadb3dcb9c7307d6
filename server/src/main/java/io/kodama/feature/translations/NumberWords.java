package io.kodama.feature.translations;

import java.math.BigDecimal;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The lowercase words that a translation may exchange for digits, in widely used languages. */
final class NumberWords {

  static final Map<String, BigDecimal> VALUES =
      table(
          """
          0 zero null zéro cero ноль 〇 零
          1 one 一
          2 two second twice both couple double pair 二 两 兩 両 zwei zweite zweiten beide deux \
          deuxième dos segundo segunda dois duas due два две двух 두 둘 이틀
          3 three third triple 三 drei dritte dritten trois troisième tres tercero três tre три 세 셋
          4 four fourth 四 vier quatre cuatro quatro quattro четыре 네 넷
          5 five fifth 五 fünf cinq cinco cinque пять 다섯
          6 six sixth 六 sechs seis sei шесть 여섯
          7 seven seventh 七 sieben sept siete sete sette семь 일곱
          8 eight eighth 八 acht huit ocho oito otto восемь 여덟
          9 nine ninth 九 neun neuf nueve nove девять 아홉
          10 ten tenth decade zehn dix diez dez dieci десять 열
          11 eleven eleventh elf onze once undici
          12 twelve twelfth dozen noon zwölf douze doce doze dodici
          13 thirteen
          14 fourteen
          15 fifteen fünfzehn quinze quince quindici
          16 sixteen
          17 seventeen
          18 eighteen
          19 nineteen
          20 twenty zwanzig vingt veinte vinte venti
          30 thirty half 半 반 halb halbe dreißig demi demie trente media treinta meia trinta trenta
          40 forty
          50 fifty
          60 sixty
          70 seventy
          80 eighty
          90 ninety
          """);

  /** The words that multiply the number before them. */
  static final Map<String, BigDecimal> SCALES =
      table(
          """
          10 十 割 십
          100 百 백 hundred hundert
          1000 千 천 k thousand tausend tsd mille mil mila тыс тысяча тысячи тысяч nghìn ngàn ribu
          10000 万 萬 만
          100000 lakh lakhs लाख
          1000000 m million millions millionen mio millón millones milhão milhões milione milioni \
          miljoen mln млн миллион миллиона миллионов triệu juta
          10000000 crore crores करोड़
          100000000 億 亿 억
          1000000000 b bn billion billions milliarde milliarden mrd milliard milliards bilhão \
          bilhões miliardo miliardi miljard млрд миллиард миллиарда миллиардов tỷ miliar
          1000000000000 兆 조 trillion
          """);

  /** The scales that may also be units, as in "5 m". */
  static final Set<String> AMBIGUOUS_SCALES = Set.of("k", "m", "b", "조");

  /** From the runtime's locale data. A word can mean different months in different languages. */
  static final Map<String, Set<BigDecimal>> MONTHS = months();

  private NumberWords() {}

  private static Map<String, BigDecimal> table(String rows) {
    Map<String, BigDecimal> values = new HashMap<>();
    for (String row : rows.lines().toList()) {
      List<String> cells = List.of(row.split(" ", -1));
      cells.stream().skip(1).forEach(word -> values.put(word, new BigDecimal(cells.getFirst())));
    }
    return Map.copyOf(values);
  }

  private static Map<String, Set<BigDecimal>> months() {
    Map<String, Set<BigDecimal>> months = new HashMap<>();
    for (String language : "en de fr es pt it nl pl cs sv tr id ru uk ar he hi".split(" ", -1)) {
      for (Month month : Month.values()) {
        for (TextStyle style :
            List.of(TextStyle.FULL, TextStyle.FULL_STANDALONE, TextStyle.SHORT)) {
          String name = month.getDisplayName(style, Locale.of(language));
          months
              .computeIfAbsent(name.toLowerCase(Locale.ROOT).replace(".", ""), _ -> new HashSet<>())
              .add(BigDecimal.valueOf(month.getValue()));
        }
      }
    }
    return Map.copyOf(months);
  }
}
