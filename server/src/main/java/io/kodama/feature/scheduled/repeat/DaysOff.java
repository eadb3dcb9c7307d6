package io.kodama.feature.scheduled.repeat;

import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The dates on which the team does not work, in addition to Saturdays and Sundays. */
public record DaysOff(Set<LocalDate> dates) {

  public static final DaysOff NONE = new DaysOff(Set.of());

  private static final Pattern YEAR_FIRST =
      Pattern.compile("(?<!\\d)(\\d{4})(?:[-/.]|年 ?)(\\d\\d?)(?:[-/.]|月 ?)(\\d\\d?)(?!\\d)日?");

  /** With slashes, the order of day and month differs by country, so they are not accepted. */
  private static final Pattern DAY_FIRST =
      Pattern.compile("(?<![\\d.])(\\d\\d?)\\.(\\d\\d?)\\.(\\d{4})(?!\\d)");

  private static final Pattern RANGE =
      Pattern.compile(" *(?:\\(\\p{L}+\\))? *(?:[-–—~〜]|\\.\\.|to|から) *");

  /** Text beside a date that is probably another date, as in {@code 2027-12-29 - 31}. */
  private static final Pattern PARTIAL_DATE =
      Pattern.compile(
          "\\d[-/.月]\\d|^ *(?:\\(\\p{L}+\\))? *(?:[-–—~〜]|\\.\\.|to|から) *\\d+(?:日|\\s|$)");

  private static final int MAX_RANGE_DAYS = 366;

  private record Found(LocalDate date, int start, int end) {}

  /**
   * Reads pasted text, such as a CSV file or a column of a spreadsheet. Each line has dates or
   * ranges of dates, and any names. The first line may be a header without digits.
   *
   * @throws IllegalArgumentException with the number of the first line that cannot be read
   */
  public static DaysOff parse(String text) {
    List<String> lines = Normalizer.normalize(text, Normalizer.Form.NFKC).lines().toList();
    Set<LocalDate> dates = new HashSet<>();
    for (int index = 0; index < lines.size(); index++) {
      String line = lines.get(index).strip();
      boolean isHeader =
          index == 0 && lines.size() > 1 && line.chars().noneMatch(Character::isDigit);
      if (isHeader || line.matches("[\\s,;\"]*|#.*")) {
        continue;
      }
      try {
        dates.addAll(parseLine(line));
      } catch (DateTimeException e) {
        throw new IllegalArgumentException(
            "line %d is not a valid date such as 2027-01-31, or a range such as 2027-12-29..2028-01-03"
                .formatted(index + 1),
            e);
      }
    }
    return new DaysOff(Set.copyOf(dates));
  }

  private static List<LocalDate> parseLine(String line) {
    List<Found> found = find(line, YEAR_FIRST, 1, 3);
    if (found.isEmpty()) {
      found = find(line, DAY_FIRST, 3, 1);
    }
    if (found.isEmpty()
        || PARTIAL_DATE.matcher(line.substring(0, found.getFirst().start())).find()) {
      throw new DateTimeException("no complete date");
    }
    List<LocalDate> dates = new ArrayList<>();
    for (int index = 0; index < found.size(); index++) {
      Found date = found.get(index);
      Found next = index + 1 < found.size() ? found.get(index + 1) : null;
      String following = line.substring(date.end(), next == null ? line.length() : next.start());
      dates.add(date.date());
      if (next != null && RANGE.matcher(following).matches()) {
        if (next.date().isBefore(date.date())
            || next.date().isAfter(date.date().plusDays(MAX_RANGE_DAYS))) {
          throw new DateTimeException("invalid range");
        }
        dates.addAll(date.date().datesUntil(next.date()).toList());
      } else if (PARTIAL_DATE.matcher(following).find()) {
        throw new DateTimeException("incomplete date");
      }
    }
    return dates;
  }

  private static List<Found> find(String line, Pattern format, int yearGroup, int dayGroup) {
    return format
        .matcher(line)
        .results()
        .map(
            match ->
                new Found(
                    LocalDate.of(
                        number(match, yearGroup), number(match, 2), number(match, dayGroup)),
                    match.start(),
                    match.end()))
        .toList();
  }

  private static int number(MatchResult match, int group) {
    return Integer.parseInt(match.group(group));
  }
}
