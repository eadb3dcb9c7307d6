package io.kodama.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.SeededProperty;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.junit.jupiter.api.Test;

class TimestampsTest {

  private static final DateTimeFormatter PATTERN =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

  @Test
  void shouldAlwaysHaveMilliseconds() {
    assertThat(Timestamps.format(Instant.parse("2026-01-31T23:59:59.999999Z")))
        .isEqualTo("2026-01-31T23:59:59.999Z");
    assertThat(Timestamps.format(Instant.EPOCH)).isEqualTo("1970-01-01T00:00:00.000Z");
  }

  @Test
  void shouldFormatAnyTimeAsThePatternDoes() {
    long last = Instant.parse("9999-12-31T23:59:59.999Z").toEpochMilli();
    long first = Instant.parse("0000-01-01T00:00:00Z").toEpochMilli();
    SeededProperty.check(
        random -> {
          Instant time = Instant.ofEpochMilli(random.nextLong(first, last));
          assertThat(Timestamps.format(time)).isEqualTo(PATTERN.format(time));
        });
  }
}
