package io.kodama.platform.document;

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
import org.apache.poi.ss.format.CellFormat;
import org.apache.poi.ss.usermodel.BuiltinFormats;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.ss.usermodel.DateUtil;
import org.apache.poi.util.LocaleID;
import org.apache.tika.parser.microsoft.TikaExcelDataFormatter;
import org.jspecify.annotations.Nullable;

/** Displays the numbers of a workbook. Tika gets formats with literals, eras or locales wrong. */
final class CellFormats {

  private static final int MAX_CODE_CHARS = 255;
  private static final String LITERAL = "\"([^\"]*)\"|\\\\(.)|[_*].|\\[(?![hms]+])[^]]*]";
  private static final String GENERAL = "(?i)general|G/標準";
  private static final String DATE = "(?i)(?=.*[ymdhsga])[^#0?\\[]*";
  private static final String SYSTEM_DATE = "(?i)\\[\\$-(F800|x-sysdate)].*";
  private static final String HEADER_CODE = "&(?:(&)|\"[^\"&]*+\"|K[0-9A-F+-]{6}|\\d++|[A-Z])";
  private static final Pattern LOCALE = Pattern.compile("\\[\\$-\\p{XDigit}*?(\\p{XDigit}{3,4})]");
  private static final String MINUTES = "(?<minutes>(?<=h[^ymd]{0,4})m++|m++(?=[^ymd]{0,4}s))";
  private static final Pattern TOKEN =
      Pattern.compile("(?i)" + LITERAL + "|am/pm|" + MINUTES + "|([ymdhsega])\\4*");
  private static final String COMMON_DATES = "yyyy/m/d dd/mm/yyyy yyyy-mm-dd yyyy年m月d日";

  private final DataFormatter numbers = new TikaExcelDataFormatter(Locale.US);
  private final Map<Integer, String> codes = new HashMap<>();

  /** The ID of the format of each cell style. */
  final List<Integer> styles = new ArrayList<>();

  boolean isDate1904;

  void define(int id, @Nullable String code) {
    codes.put(id, code == null || code.length() > MAX_CODE_CHARS ? "General" : code);
  }

  /** Removes the codes for fonts, colors and fields from the header or footer of a sheet. */
  static String formatHeader(String text) {
    return text.replaceAll(HEADER_CODE, "$1 ");
  }

  /** Formats a number, or an ISO date of a Strict workbook. Returns any other value unchanged. */
  String format(String value, int style) {
    try {
      int id = style < styles.size() ? styles.get(style) : 0;
      String code = codes.getOrDefault(id, builtInCode(id));
      String section = code.split(";", 2)[0];
      String fields = section.replaceAll(LITERAL, "");
      if (fields.matches(GENERAL)) {
        String general = numbers.formatRawCellContents(Double.parseDouble(value), 0, "General");
        return section.replaceAll(LITERAL, "$1$2").replaceAll(GENERAL, general);
      } else if (fields.matches(DATE)) {
        boolean isLocal = id == 14 || id == 22 || code.matches(SYSTEM_DATE);
        return formatDate(value, section + PassageWriter.annotation(isLocal ? COMMON_DATES : ""));
      }
      return code.contains("\"") // only CellFormat keeps the digits and dots of a literal
          ? CellFormat.getInstance(Locale.US, code).apply(Double.parseDouble(value)).text
          : numbers.formatRawCellContents(Double.parseDouble(value), id, code, isDate1904);
    } catch (RuntimeException e) {
      return value;
    }
  }

  private String formatDate(String value, String code) {
    LocalDateTime time =
        value.indexOf('-') == "yyyy".length()
            ? LocalDateTime.parse(value.contains("T") ? value.replace("Z", "") : value + "T00:00")
            : DateUtil.getLocalDateTime(Double.parseDouble(value), isDate1904, true);
    return TOKEN.matcher(code).replaceAll(token -> formatToken(token, code, time));
  }

  /** The fields g, e and a are the Japanese era, its year and the weekday. */
  private static String formatToken(MatchResult token, String code, LocalDateTime time) {
    String field = token.group().toLowerCase(Locale.ROOT);
    String pattern =
        switch (field.charAt(0)) {
          case 'y' -> field.length() > 2 ? "yyyy" : "yy";
          case 'm' -> token.group("minutes") != null ? field : "M".repeat(field.length());
          case 'd' -> field.length() > 2 ? "E".repeat(field.length()) : field;
          case 'a' -> field.equals("am/pm") ? "a" : "E".repeat(field.length());
          case 'h' -> code.matches("(?i).*am/pm.*") ? field : "H".repeat(field.length());
          case 's', 'e' -> field.replace('e', 'y');
          case 'g' -> field.length() == 1 ? "GGGGG" : "GGGG";
          default -> "'$1$2'"; // the text of a LITERAL
        };
    if (field.matches("g+|e+|a+")) {
      return DateTimeFormatter.ofPattern(pattern, Locale.JAPAN).format(JapaneseDate.from(time));
    }
    Matcher tag = LOCALE.matcher(code);
    LocaleID id = tag.find() ? LocaleID.lookupByLcid(Integer.parseInt(tag.group(1), 16)) : null;
    Locale locale = id == null ? Locale.US : Locale.forLanguageTag(id.getLanguageTag());
    return DateTimeFormatter.ofPattern(pattern, locale).format(time);
  }

  /** Resolves the formats that depend on the reader's locale as in the US or in Japan. */
  private static String builtInCode(int id) {
    return switch (id) {
      case 14, 30 -> "m/d/yyyy";
      case 22 -> "m/d/yyyy h:mm";
      case 27, 36, 50, 57 -> "ge.m.d";
      case 28, 29, 51, 54, 58 -> "ggge年m月d日";
      case 31 -> "yyyy年m月d日";
      case 32 -> "h時mm分";
      case 33 -> "h時mm分ss秒";
      case 34, 52, 55 -> "yyyy年m月";
      case 35, 53, 56 -> "m月d日";
      default -> BuiltinFormats.getBuiltinFormat(id);
    };
  }
}
