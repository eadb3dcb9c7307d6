package io.kodama.feature.importexport.imports.line;

import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.TextStyle;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses dates and times as LINE's mobile and desktop apps write them in Japanese and English. */
final class LineDateTimeParser {

  private static final Pattern DAY =
      Pattern.compile(
          "(?:(?<before>\\p{L}{3,9}),? )?(\\d{1,4})[./年-](\\d{1,2})[./月-](\\d{1,4})日?"
              + "(?:,? ?\\(?(?<after>\\p{L}{1,9})\\)?)?");

  /** Recent systems put a narrow no-break space between the time and AM or PM. */
  private static final Pattern TIME =
      Pattern.compile(
          "(?:(?<half>午前|午後|[AP]M)\\p{Zs}?)?(\\d{1,2}):(\\d\\d)(?:\\p{Zs}?(?<late>[AaPp][Mm]))?"
              + "(?<gap>[\t \u00A0])");

  private static final Pattern DIGITS = Pattern.compile("\\d+");
  private static final Pattern LETTERS = Pattern.compile("\\p{L}+");

  /** Maximum length of a date heading. */
  private static final int MAX_DATE_LENGTH = 40;

  private LineDateTimeParser() {}

  /**
   * A line that has nothing but a date. The two readings are equal unless the date is ambiguous,
   * like 01/06/2024, and the weekday does not decide it.
   *
   * @param shape the punctuation of the line, which all date headings of a file share
   * @param order 1 if the date shows that the day comes first, -1 for the month, and otherwise 0
   */
  record DateHeading(LocalDate monthFirst, LocalDate dayFirst, String shape, int order) {}

  static Optional<DateHeading> parseDate(String line) {
    if (line.length() > MAX_DATE_LENGTH) {
      return Optional.empty();
    }
    String text = Normalizer.normalize(line, Normalizer.Form.NFKC).strip();
    Matcher day = DAY.matcher(text);
    if (!day.matches()) {
      return Optional.empty();
    }
    String shape = LETTERS.matcher(DIGITS.matcher(text).replaceAll("0")).replaceAll("a");
    int first = Integer.parseInt(day.group(2));
    int second = Integer.parseInt(day.group(3));
    int third = Integer.parseInt(day.group(4));
    if (first > 31) {
      return date(first, second, third).map(date -> new DateHeading(date, date, shape, 0));
    }
    String weekday = day.group("before") == null ? day.group("after") : day.group("before");
    List<LocalDate> valid =
        Stream.of(date(third, first, second), date(third, second, first))
            .flatMap(Optional::stream)
            .toList();
    List<LocalDate> onWeekday = valid.stream().filter(date -> isOn(date, weekday)).toList();
    List<LocalDate> readings = onWeekday.isEmpty() ? valid : onWeekday;
    if (readings.isEmpty()) {
      return Optional.empty();
    }
    int order = readings.size() > 1 ? 0 : readings.getFirst().getDayOfMonth() == first ? 1 : -1;
    return Optional.of(new DateHeading(readings.getFirst(), readings.getLast(), shape, order));
  }

  private static boolean isOn(LocalDate date, @Nullable String weekday) {
    DayOfWeek day = date.getDayOfWeek();
    return weekday != null
        && day.getDisplayName(TextStyle.FULL, Locale.ENGLISH)
            .toLowerCase(Locale.ROOT)
            .startsWith(weekday.toLowerCase(Locale.ROOT));
  }

  private static Optional<LocalDate> date(int year, int month, int day) {
    try {
      return year < 1000 ? Optional.empty() : Optional.of(LocalDate.of(year, month, day));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /**
   * A line that begins with a time of day.
   *
   * @param isTabbed whether a tab follows the time
   */
  record TimedLine(LocalTime time, boolean isTabbed, String rest) {}

  static Optional<TimedLine> parseTime(String line) {
    Matcher timed = TIME.matcher(line);
    if (!timed.lookingAt()) {
      return Optional.empty();
    }
    int hour = Integer.parseInt(timed.group(2));
    int minute = Integer.parseInt(timed.group(3));
    String half = timed.group("half") == null ? timed.group("late") : timed.group("half");
    if (half != null) {
      boolean isPm = half.equals("午後") || half.toLowerCase(Locale.ROOT).startsWith("p");
      hour = hour % 12 + (isPm ? 12 : 0);
    }
    // Some locales write the hour after midnight as 24.
    return hour > 24 || minute > 59
        ? Optional.empty()
        : Optional.of(
            new TimedLine(
                LocalTime.of(hour % 24, minute),
                timed.group("gap").equals("\t"),
                line.substring(timed.end())));
  }
}
