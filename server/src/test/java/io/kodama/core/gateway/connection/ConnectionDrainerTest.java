package io.kodama.core.gateway.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionDrainerTest {

  @ParameterizedTest
  @CsvSource({"10, 60, 10", "2000, 60, 2000", "20000, 60, 20000", "90000, 60, 30000", "10, 0, 0"})
  void shouldSpreadInProportionWithinHalfOfTheTimeout(int count, int seconds, long millis) {
    assertThat(Duration.ofNanos(ConnectionDrainer.windowNanos(count, Duration.ofSeconds(seconds))))
        .hasMillis(millis);
  }

  @ParameterizedTest
  @CsvSource({"1, 600", "1, 1500", "5000000000, 20000"})
  void shouldAskEqualSharesInEachStage(long firstId, int count) {
    for (int stage = 1; stage <= 10; stage++) {
      double fraction = stage / 10.0;
      long due =
          LongStream.range(firstId, firstId + count)
              .filter(id -> ConnectionDrainer.isDue(id, fraction))
              .count();

      assertThat(due).isCloseTo(Math.round(count * fraction), within(stage == 10 ? 0L : 10L));
    }
  }
}
