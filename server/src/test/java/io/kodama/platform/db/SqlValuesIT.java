package io.kodama.platform.db;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.postgres.StoreFixture;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SqlValuesIT {

  /** The driver switches from text to binary after the fifth execution on a connection. */
  @Test
  void shouldReadTimesInTextAndInBinary() {
    Sql echo = Sql.parse("SELECT :time::timestamptz");
    List<@Nullable Instant> times =
        Arrays.asList(
            null,
            Instant.parse("1969-12-31T23:59:59.999999Z"),
            Instant.parse("2000-01-01T00:00:00Z"),
            Instant.parse("2026-05-01T12:00:00.123456Z"),
            Instant.parse("9999-12-31T23:59:59Z"));
    try (StoreFixture store = new StoreFixture()) {
      store.database.autocommit(
          "read times",
          connection -> {
            for (int round = 0; round < 4; round++) {
              for (Instant time : times) {
                assertThat(
                        echo.on(connection)
                            .set("time", time)
                            .all(row -> SqlValues.instantOrNull(row, 1)))
                    .containsExactly(time);
              }
            }
            return true;
          });
    }
  }
}
