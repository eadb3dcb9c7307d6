package io.kodama.feature.search.index;

import io.kodama.model.FoldedText;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the dates in search filters, in numeric, English and Japanese forms. */
final class SearchDateParser {

  private static final Pattern WITH_YEAR =
      Pattern.compile("(\\d{4})(?:[-/.]|年)(\\d{1,2})(?:[-/.]|月)(\\d{1,2})日?");

  private static final Pattern MONTH = Pattern.compile("(\\d{4})(?:[-/.]|年)(\\d{1,2})月?");
  private static final Pattern WITHOUT_YEAR = Pattern.compile("(\\d{1,2})(?:[-/.]|月)(\\d{1,2})日?");

  private static final Map<String, Integer> DAYS_AGO =
      Map.of(
          "today",
          0,
          "yesterday",
          1,
          "今日",
          0,
          "本日",
          0,
          "昨日",
          1,
          "きのう",
          1,
          "きょう",
          0,
          "一昨日",
          2,
          "おととい",
          2);

  private SearchDateParser() {}

  /**
   * Returns the date, or empty if the text is not a date. A date without a year is its most recent
   * occurrence. A year and month without a day is the first day of that month.
   */
  static Optional<LocalDate> parse(String text, LocalDate today) {
    String day = FoldedText.of(text).text().strip();
    Integer daysAgo = DAYS_AGO.get(day);
    if (daysAgo != null) {
      return Optional.of(today.minusDays(daysAgo));
    }
    try {
      Matcher full = WITH_YEAR.matcher(day);
      if (full.matches()) {
        return Optional.of(LocalDate.of(number(full, 1), number(full, 2), number(full, 3)));
      }
      Matcher month = MONTH.matcher(day);
      if (month.matches()) {
        return Optional.of(LocalDate.of(number(month, 1), number(month, 2), 1));
      }
      Matcher withoutYear = WITHOUT_YEAR.matcher(day);
      return withoutYear.matches()
          ? Optional.of(mostRecent(number(withoutYear, 1), number(withoutYear, 2), today))
          : Optional.empty();
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns the latest occurrence up to today. Searches several years back because of February 29.
   */
  private static LocalDate mostRecent(int month, int day, LocalDate today) {
    for (int year = today.getYear(); year > today.getYear() - 9; year--) {
      if (day <= LocalDate.of(year, month, 1).lengthOfMonth()) {
        LocalDate date = LocalDate.of(year, month, day);
        if (!date.isAfter(today)) {
          return date;
        }
      }
    }
    return LocalDate.of(today.getYear(), month, day); // invalid date: throws DateTimeException
  }

  private static int number(Matcher matcher, int group) {
    return Integer.parseInt(matcher.group(group));
  }
}
