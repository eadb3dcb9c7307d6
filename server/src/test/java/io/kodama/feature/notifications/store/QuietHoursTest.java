package io.kodama.feature.notifications.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.feature.notifications.store.DeviceStore.QuietHours;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Set;
import org.junit.jupiter.api.Test;

class QuietHoursTest {

  private static QuietHours hours(String from, String to, String zone) {
    return new QuietHours(LocalTime.parse(from), LocalTime.parse(to), ZoneId.of(zone), Set.of());
  }

  @Test
  void shouldSpanMidnightInUsersTimeZone() {
    QuietHours nights = hours("22:00", "07:00", "Asia/Tokyo");

    assertThat(nights.endAt(Instant.parse("2026-05-01T12:59:59Z"))).isEmpty();
    assertThat(nights.endAt(Instant.parse("2026-05-01T13:00:00Z")))
        .contains(Instant.parse("2026-05-01T22:00:00Z"));
    assertThat(nights.endAt(Instant.parse("2026-05-01T21:59:59Z")))
        .contains(Instant.parse("2026-05-01T22:00:00Z"));
    assertThat(nights.endAt(Instant.parse("2026-05-01T22:00:00Z"))).isEmpty();
  }

  @Test
  void shouldSupportRangeWithinOneDay() {
    QuietHours siesta = hours("13:00", "15:00", "UTC");

    assertThat(siesta.endAt(Instant.parse("2026-05-01T12:59:00Z"))).isEmpty();
    assertThat(siesta.endAt(Instant.parse("2026-05-01T14:00:00Z")))
        .contains(Instant.parse("2026-05-01T15:00:00Z"));
  }

  @Test
  void shouldEndAtSameLocalTimeAcrossDstChange() {
    // On 29 March 2026, 02:00 becomes 03:00 in Berlin.
    assertThat(
            hours("22:00", "07:00", "Europe/Berlin").endAt(Instant.parse("2026-03-28T22:00:00Z")))
        .contains(Instant.parse("2026-03-29T05:00:00Z"));
  }

  @Test
  void shouldSpanWeekendAndAdjacentNights() {
    Set<DayOfWeek> weekend = Set.of(DayOfWeek.SATURDAY, DayOfWeek.SUNDAY);
    QuietHours hours =
        new QuietHours(LocalTime.of(19, 0), LocalTime.of(8, 0), ZoneId.of("Asia/Tokyo"), weekend);
    Instant monday = Instant.parse("2026-05-03T23:00:00Z");

    assertThat(hours.endAt(Instant.parse("2026-05-01T09:59:00Z"))).as("Friday").isEmpty();
    assertThat(hours.endAt(Instant.parse("2026-05-01T10:00:00Z"))).contains(monday);
    assertThat(hours.endAt(Instant.parse("2026-05-02T03:00:00Z"))).contains(monday);
    assertThat(hours.endAt(monday)).isEmpty();
  }

  @Test
  void shouldReturnRecheckTimeWhenEveryDayIsQuiet() {
    QuietHours always =
        new QuietHours(
            LocalTime.of(19, 0), LocalTime.of(8, 0), ZoneId.of("UTC"), Set.of(DayOfWeek.values()));

    assertThat(always.endAt(Instant.parse("2026-05-01T12:00:00Z")))
        .hasValueSatisfying(end -> assertThat(end).isAfter("2026-05-08T00:00:00Z"));
  }
}
