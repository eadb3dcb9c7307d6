package io.kodama.platform.document;

import static io.kodama.platform.document.PassageWriter.annotation;

import java.time.LocalDateTime;
import java.time.chrono.JapaneseDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.poi.ss.usermodel.BuiltinFormats;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.ss.usermodel.DateUtil;
import org.apache.poi.util.LocaleID;
import org.apache.tika.parser.microsoft.TikaExcelDataFormatter;

/** Displays the numbers of a workbook. Tika gets dates with literals, eras or locales wrong. */
final class CellFormats {

  /** The built-in formats that depend on the reader's locale, as in the US and in Japan. */
  private static final String LOCAL_FORMATS =
      "m/d/yyyy=14 30|m/d/yyyy h:mm=22|ge.m.d=27 36 50 57|ggge年m月d日=28 29 51 54 58|h時mm分=32"
          + "|yyyy年m月d日=31|h時mm分ss秒=33|yyyy年m月=34 52 55|m月d日=35 53 56";

  private static final String LITERAL = "\"([^\"]*)\"|\\\\(.)|\\[(?![hms]+])[^]]*]|[_*].";
  private static final String MINUTES = "((?<=h[^ymd]{0,4})m++|m++(?=[^ymd]{0,4}s))";
  private static final Pattern TOKEN =
      Pattern.compile("(?i)" + LITERAL + "|am/pm|" + MINUTES + "|([ymdhsega])\\4*");
  private static final Pattern LOCALE = Pattern.compile("\\[\\$-\\p{XDigit}*?(\\p{XDigit}{3,4})]");

  private final DataFormatter numbers = new TikaExcelDataFormatter(Locale.US);
  private final Map<Integer, String> codes = new HashMap<>();

  /** The ID of the format of each cell style. */
  final List<Integer> styles = new ArrayList<>();

  boolean isDate1904;

  CellFormats() {
    for (String format : LOCAL_FORMATS.split("\\|", -1)) {
      String[] parts = format.split("=", 2);
      List.of(parts[1].split(" ", -1)).forEach(id -> define(Integer.parseInt(id), parts[0]));
    }
  }

  void define(int id, String code) {
    boolean isLocal = id == 14 || id == 22 || code.matches("(?i)\\[\\$-(F800|x-sysdate)][^;]*");
    codes.put(id, isLocal ? code + annotation("yyyy/m/d dd/mm/yyyy yyyy-mm-dd yyyy年m月d日") : code);
  }

  /** Removes the codes for fonts, colors and fields from the header or footer of a sheet. */
  static String formatHeader(String text) {
    return text.replaceAll("&(?:(&)|\"[^\"&]*+\"|K[0-9A-F+-]{6}|\\d++|[A-Z])", "$1 ");
  }

  /** Formats a number, or an ISO date of a Strict workbook. Returns any other value unchanged. */
  String format(String value, int style) {
    try {
      int id = style < styles.size() ? styles.get(style) : 0;
      String code = codes.getOrDefault(id, BuiltinFormats.getBuiltinFormat(id));
      String first = code.split(";", 2)[0];
      if (!first.replaceAll(LITERAL, "").matches("(?i)(?!.*general)(?=.*[ymdhsga])[^#0?\\[]*")) {
        return numbers.formatRawCellContents(Double.parseDouble(value), id, code, isDate1904);
      }
      LocalDateTime time =
          value.matches("\\d{4}-.*")
              ? LocalDateTime.parse((value + "T00:00:00").substring(0, 19))
              : DateUtil.getLocalDateTime(Double.parseDouble(value), isDate1904, true);
      return TOKEN.matcher(first).replaceAll(token -> replacement(token, first, time));
    } catch (RuntimeException e) {
      return value;
    }
  }

  private static String replacement(MatchResult token, String code, LocalDateTime time) {
    String field = token.group().toLowerCase(Locale.ROOT);
    String pattern =
        switch (field.charAt(0)) {
          case 'y' -> field.length() > 2 ? "yyyy" : "yy";
          case 'm' -> token.group(3) != null ? field : "M".repeat(field.length());
          case 'd', 'a' ->
              field.equals("am/pm") ? "a" : field.length() > 2 ? "E".repeat(field.length()) : field;
          case 'h' -> code.matches("(?i).*am/pm.*") ? field : "H".repeat(field.length());
          case 's', 'e' -> field.replace('e', 'y');
          case 'g' -> field.length() == 1 ? "GGGGG" : "GGGG";
          default -> "'$1$2'";
        };
    if (field.matches("g+|e+|a+")) {
      return DateTimeFormatter.ofPattern(pattern, Locale.JAPAN).format(JapaneseDate.from(time));
    }
    Matcher tag = LOCALE.matcher(code);
    LocaleID id = tag.find() ? LocaleID.lookupByLcid(Integer.parseInt(tag.group(1), 16)) : null;
    Locale locale = id == null ? Locale.US : Locale.forLanguageTag(id.getLanguageTag());
    return DateTimeFormatter.ofPattern(pattern, locale).format(time);
  }
}
