package io.kodama.feature.scheduled;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.rest.ApiJson;
import io.kodama.feature.scheduled.repeat.DaysOff;
import io.kodama.feature.scheduled.repeat.RepeatFields;
import io.kodama.feature.scheduled.repeat.RepeatRule;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs series on a simulated clock. */
class SeriesPositionTest {

  private static final String DAILY = "'kind':'weekly','days':[1,2,3,4,5,6,7]";
  private static final String PAYDAY = "'kind':'monthly_date','day_of_month':26";

  private static RepeatRule rule(String fields, String time, String zone, Instant now) {
    String json = "{%s,'time':'%s','time_zone':'%s'}".formatted(fields, time, zone);
    return ApiJson.read(
            json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), RepeatFields.class)
        .complete(now)
        .toRule();
  }

  private static Instant at(String time) {
    return Instant.parse("2027-" + time + ":00Z");
  }

  /** Polls every 10 minutes, and returns the first three occurrences. */
  private static List<String> run(RepeatRule rule, Instant start, DaysOff daysOff) {
    SeriesPosition position = new SeriesPosition(rule, start, null);
    Instant pending = position.next(start, daysOff).orElseThrow();
    List<String> sent = new ArrayList<>();
    for (Instant now = start; sent.size() < 3; now = now.plus(Duration.ofMinutes(10))) {
      if (!pending.isAfter(now)) {
        position = position.after(position.latestDue(pending, now, daysOff).orElseThrow());
        pending = position.next(now, daysOff).orElseThrow();
        sent.add(now.toString().substring(5, 16));
      }
    }
    return sent;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'kind':'working_days'                                       | 2027-01-11 | 01-12 01-13 01-14
          'kind':'weekly','days':[1],'interval_weeks':2               | 2027-01-25 | 01-11 02-08 02-22
          'kind':'weekly','days':[1,2],'on_day_off':'previous'        | 2027-01-12 | 01-11 01-18 01-19
          'kind':'weekly','days':[1,6],'on_day_off':'previous'        | 2027-01-11 | 01-09 01-16 01-18
          'kind':'weekly','days':[1],'start_date':'2027-03-02'        | 2027-01-01 | 03-08 03-15 03-22
          'kind':'monthly_date','day_of_month':31,'on_day_off':'send' | 2027-03-31 | 01-31 02-28 03-31
          'kind':'monthly_date','day_of_month':1                      | 2027-02-01 | 01-29 03-01 04-01
          'kind':'monthly_weekday','week_of_month':-1,'days':[5]      | 2027-02-26 | 01-29 02-25 03-26
          'kind':'last_working_day'                                   | 2027-03-31 | 01-29 02-26 03-30
          """)
  void shouldSendOnThePreviewedDates(String fields, String dayOff, String expected) {
    Instant friday = at("01-08T12:00");
    RepeatRule rule = rule(fields, "09:00", "UTC", friday);
    DaysOff daysOff = DaysOff.parse(dayOff);
    List<String> times = List.of(expected.split(" ")).stream().map(day -> day + "T09:00").toList();

    assertThat(run(rule, friday, daysOff)).isEqualTo(times);
    assertThat(rule.timesAfter(friday, daysOff).limit(3))
        .isEqualTo(times.stream().map(SeriesPositionTest::at).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "03-27T00:00, 03-27T01:30 03-28T01:30 03-29T00:30",
    "10-30T00:00, 10-30T00:30 10-31T00:30 11-01T01:30"
  })
  void shouldSendOnceInADaylightSavingGapOrOverlap(String start, String expected) {
    assertThat(run(rule(DAILY, "02:30", "Europe/Berlin", at(start)), at(start), DaysOff.NONE))
        .containsExactly(expected.split(" "));
  }

  @Test
  void shouldNotRepeatAMovedOccurrenceWhenItsDayOffIsRemoved() {
    RepeatRule rule = rule(PAYDAY, "09:00", "UTC", at("01-01T00:00"));
    SeriesPosition sent = new SeriesPosition(rule, at("01-25T09:00"), LocalDate.of(2027, 1, 26));
    assertThat(sent.next(at("01-25T12:00"), DaysOff.NONE)).contains(at("02-26T09:00"));
  }

  @Test
  void shouldSendLateWhenANewDayOffMovesAnOccurrenceIntoThePast() {
    RepeatRule rule = rule(PAYDAY, "09:00", "UTC", at("01-01T00:00"));
    DaysOff tomorrow = DaysOff.parse("2027-01-26");
    assertThat(new SeriesPosition(rule, at("01-01T00:00"), null).next(at("01-25T12:00"), tomorrow))
        .contains(at("01-25T09:00"));
    assertThat(new SeriesPosition(rule, at("01-25T11:00"), null).next(at("01-25T12:00"), tomorrow))
        .as("a series that is newer than the moved occurrence")
        .contains(at("02-26T09:00"));
  }
}
