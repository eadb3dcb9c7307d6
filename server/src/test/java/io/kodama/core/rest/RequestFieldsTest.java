package io.kodama.core.rest;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestFieldsTest {
  @ParameterizedTest
  @ValueSource(strings = {"12:00:00Z", "21:00:00+09:00", "21:00:00.000000+0900", "08:30:00-0330"})
  void shouldAcceptAnOffsetWithOrWithoutColon(String time) {
    assertThat(RequestFields.optionalTime("2026-05-01T" + time, "since"))
        .isEqualTo("2026-05-01T12:00:00Z");
  }
}
