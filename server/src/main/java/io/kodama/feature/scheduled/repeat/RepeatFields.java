package io.kodama.feature.scheduled.repeat;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.ScheduleFields;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.rest.RequestFields;
import io.kodama.feature.scheduled.repeat.RepeatRule.Dates;
import io.kodama.feature.scheduled.repeat.RepeatRule.MonthlyDate;
import io.kodama.feature.scheduled.repeat.RepeatRule.MonthlyWeekday;
import io.kodama.feature.scheduled.repeat.RepeatRule.OnDayOff;
import io.kodama.feature.scheduled.repeat.RepeatRule.Weekly;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A repeat rule as the API and the database have it. An invalid field causes a 422 that names it.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RepeatFields(
    @Nullable String kind,
    @Nullable List<@Nullable Integer> days,
    @Nullable Integer intervalWeeks,
    @Nullable Integer dayOfMonth,
    @Nullable Integer weekOfMonth,
    @Nullable String time,
    @Nullable String timeZone,
    @Nullable String startDate,
    @Nullable String onDayOff) {

  private static final ScheduleFields FIELDS = new ScheduleFields("repeat", "09:30");

  private enum Kind {
    WORKING_DAYS,
    WEEKLY,
    MONTHLY_DATE,
    MONTHLY_WEEKDAY,
    LAST_WORKING_DAY
  }

  /**
   * Validates the fields and fills in the defaults. By default, a rule starts on its next date, so
   * that "every two weeks on Monday" begins with the next Monday.
   */
  public RepeatFields complete(Instant now) {
    RepeatRule anyWeek = toRule(LocalDate.EPOCH, 1);
    RepeatRule ignoringDaysOff =
        new RepeatRule(
            anyWeek.dates(), anyWeek.time(), anyWeek.zone(), LocalDate.EPOCH, OnDayOff.SEND);
    Instant next = ignoringDaysOff.timesAfter(now, DaysOff.NONE).findFirst().orElseThrow();
    return new RepeatFields(
        kind,
        days == null ? null : weekdays().stream().sorted().map(DayOfWeek::getValue).toList(),
        parseKind() == Kind.WEEKLY ? Integer.valueOf(interval()) : null,
        dayOfMonth,
        weekOfMonth,
        time,
        timeZone,
        (startDate == null ? anyWeek.dateOf(next) : start()).toString(),
        ApiJson.wireName(anyWeek.onDayOff()));
  }

  /** Converts {@linkplain #complete complete} fields. */
  public RepeatRule toRule() {
    return toRule(start(), interval());
  }

  private RepeatRule toRule(LocalDate start, int interval) {
    Kind parsed = parseKind();
    allowOnlyIf(parsed == Kind.WEEKLY || parsed == Kind.MONTHLY_WEEKDAY, days, "days");
    allowOnlyIf(parsed == Kind.WEEKLY, intervalWeeks, "interval_weeks");
    allowOnlyIf(parsed == Kind.MONTHLY_DATE, dayOfMonth, "day_of_month");
    allowOnlyIf(parsed == Kind.MONTHLY_WEEKDAY, weekOfMonth, "week_of_month");
    Dates dates =
        switch (parsed) {
          case WORKING_DAYS -> new Weekly(EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY), 1);
          case WEEKLY -> new Weekly(weekdays(), interval);
          case MONTHLY_DATE -> new MonthlyDate(upTo(31, dayOfMonth, "day_of_month"));
          case MONTHLY_WEEKDAY -> monthlyWeekday();
          case LAST_WORKING_DAY -> new MonthlyDate(31);
        };
    return new RepeatRule(
        dates, FIELDS.time(time, "time"), FIELDS.timeZone(timeZone), start, parseOnDayOff(parsed));
  }

  private Kind parseKind() {
    return RequestFields.oneOf(kind, "repeat.kind", EnumSet.allOf(Kind.class));
  }

  private OnDayOff parseOnDayOff(Kind parsed) {
    OnDayOff usual =
        parsed == Kind.WORKING_DAYS || parsed == Kind.WEEKLY ? OnDayOff.SKIP : OnDayOff.PREVIOUS;
    boolean isFixed = parsed == Kind.WORKING_DAYS || parsed == Kind.LAST_WORKING_DAY;
    return onDayOff == null
        ? usual
        : RequestFields.oneOf(
            onDayOff,
            "repeat.on_day_off",
            isFixed ? EnumSet.of(usual) : EnumSet.allOf(OnDayOff.class));
  }

  private MonthlyWeekday monthlyWeekday() {
    if (weekOfMonth == null || (weekOfMonth != -1 && (weekOfMonth < 1 || weekOfMonth > 4))) {
      throw ApiException.invalid("repeat.week_of_month must be 1 to 4, or -1 for the last week");
    }
    if (weekdays().size() > 1) {
      throw ApiException.invalid("repeat.days must have one day for the kind monthly_weekday");
    }
    return new MonthlyWeekday(weekOfMonth, weekdays().iterator().next());
  }

  private Set<DayOfWeek> weekdays() {
    if (days == null || days.isEmpty() || days.size() > 7) {
      throw ApiException.invalid("repeat.days must have 1 to 7 days");
    }
    return days.stream().map(FIELDS::day).collect(Collectors.toUnmodifiableSet());
  }

  private int interval() {
    return upTo(52, Objects.requireNonNullElse(intervalWeeks, 1), "interval_weeks");
  }

  private LocalDate start() {
    ApiException invalid =
        ApiException.invalid("repeat.start_date must be a date from 2000-01-01 to 2099-12-31");
    if (startDate == null || !startDate.startsWith("20")) {
      throw invalid;
    }
    try {
      return LocalDate.parse(startDate);
    } catch (DateTimeParseException e) {
      throw invalid;
    }
  }

  private static int upTo(int maximum, @Nullable Integer value, String field) {
    if (value == null || value < 1 || value > maximum) {
      throw ApiException.invalid("repeat.%s must be 1 to %d".formatted(field, maximum));
    }
    return value;
  }

  private void allowOnlyIf(boolean applies, @Nullable Object value, String field) {
    if (!applies && value != null) {
      throw ApiException.invalid("repeat.%s does not apply to the kind %s".formatted(field, kind));
    }
  }
}
