package io.kodama.platform.rabbit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RabbitPreflightTest {

  @ParameterizedTest
  @CsvSource({"3.9.27, false", "3.10.0, true", "3.13.7, true", "4.0.1, true", "null, true"})
  void shouldReportOnlyVersionsThatAreKnownToBeOld(String version, boolean isAccepted) {
    assertThat(RabbitPreflight.checkVersion(version).isEmpty()).isEqualTo(isAccepted);
  }
}
