package io.kodama.feature.scheduled.repeat;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.Set;
import java.util.stream.Stream;

/**
 * When a series sends. A local time that daylight saving time skips moves forward by the length of
 * the gap. Of a time that occurs twice, the first counts.
 *
 * @param start the first date that can match; its week is the first of a weekly rule
 */
public record RepeatRule(
    Dates dates, LocalTime time, ZoneId zone, LocalDate start, OnDayOff onDayOff) {

  /** Ends the search if days off leave no occurrence. */
  private static final int HORIZON_YEARS = 10;

  /** The dates that a rule selects, before days off apply. */
  public sealed interface Dates {}

  /** Weeks start on Monday. */
  public record Weekly(Set<DayOfWeek> days, int interval) implements Dates {}

  /** A shorter month uses its last day. */
  public record MonthlyDate(int day) implements Dates {}

  /**
   * @param week 1 to 4, or -1 for the last
   */
  public record MonthlyWeekday(int week, DayOfWeek day) implements Dates {}

  public enum OnDayOff {
    SKIP,
    /** Moves to the previous working day. */
    PREVIOUS,
    SEND
  }

  /**
   * @param date the date that the rule selects, which a move to a working day does not change
   */
  public record Occurrence(LocalDate date, Instant at) {}

  /**
   * Returns the occurrences whose dates are not before {@code from}, in the order of both date and
   * time. Those that move to the same working day have the same time.
   */
  public Stream<Occurrence> occurrences(LocalDate from, DaysOff daysOff) {
    LocalDate first = from.isBefore(start) ? start : from;
    return first
        .datesUntil(first.plusYears(HORIZON_YEARS))
        .filter(date -> matches(date) && !(onDayOff == OnDayOff.SKIP && isOff(date, daysOff)))
        .map(
            date ->
                new Occurrence(date, move(date, daysOff).atTime(time).atZone(zone).toInstant()));
  }

  /** Returns the distinct times after {@code now}. */
  public Stream<Instant> timesAfter(Instant now, DaysOff daysOff) {
    return occurrences(dateOf(now).minusDays(1), daysOff)
        .map(Occurrence::at)
        .filter(now::isBefore)
        .distinct();
  }

  public LocalDate dateOf(Instant instant) {
    return LocalDate.ofInstant(instant, zone);
  }

  private boolean matches(LocalDate date) {
    return switch (dates) {
      case Weekly(Set<DayOfWeek> days, int interval) ->
          days.contains(date.getDayOfWeek())
              && ChronoUnit.WEEKS.between(start.with(DayOfWeek.MONDAY), date) % interval == 0;
      case MonthlyDate(int day) -> date.getDayOfMonth() == Math.min(day, date.lengthOfMonth());
      case MonthlyWeekday(int week, DayOfWeek day) ->
          date.equals(date.with(TemporalAdjusters.dayOfWeekInMonth(week, day)));
    };
  }

  private LocalDate move(LocalDate date, DaysOff daysOff) {
    LocalDate moved = date;
    while (onDayOff == OnDayOff.PREVIOUS && isOff(moved, daysOff)) {
      moved = moved.minusDays(1);
    }
    return moved;
  }

  /** A Saturday or Sunday is a working day for a rule that names it. */
  private boolean isOff(LocalDate date, DaysOff daysOff) {
    DayOfWeek day = date.getDayOfWeek();
    boolean isNamed =
        switch (dates) {
          case Weekly weekly -> weekly.days().contains(day);
          case MonthlyWeekday monthly -> monthly.day() == day;
          case MonthlyDate _ -> false;
        };
    return daysOff.dates().contains(date)
        || (!isNamed && (day == DayOfWeek.SATURDAY || day == DayOfWeek.SUNDAY));
  }
}
