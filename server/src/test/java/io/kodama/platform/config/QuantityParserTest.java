package io.kodama.platform.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuantityParserTest {

  @ParameterizedTest
  @CsvSource({
    "500ms, PT0.5S",
    "30s, PT30S",
    "30 sec, PT30S",
    "30 seconds, PT30S",
    "５ Minutes, PT5M",
    "1h30m, PT1H30M",
    "1 h 30 min, PT1H30M",
    "1.5h, PT1H30M",
    "0s, PT0S",
    "30d, PT720H",
    "2 weeks, PT336H",
  })
  void shouldParseHumanReadableDurations(String text, Duration duration) {
    assertThat(QuantityParser.duration(text)).isEqualTo(duration);
  }

  @ParameterizedTest
  @CsvSource({
    "512, 512",
    "512B, 512",
    "64KiB, 65536",
    "64 kb, 65536",
    "64 MB, 67108864",
    "６４ＭＢ, 67108864",
    "1GB, 1073741824",
    "1.5 GiB, 1610612736",
    "2TB, 2199023255552",
    "65_536, 65536",
  })
  void shouldParseHumanReadableSizes(String text, long bytes) {
    assertThat(QuantityParser.bytes(text)).isEqualTo(bytes);
  }

  @ParameterizedTest
  @CsvSource({"8080, 8080", "' 010 ', 10", "２０, 20", "20_000, 20000", "0x1F90, 8080", "-1, -1"})
  void shouldParseNumbers(String text, long number) {
    assertThat(QuantityParser.number(text)).isEqualTo(number);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "s", "30 parsecs", "30s x", "PT30S", "-5s", "5,5s", "1e3s"})
  void shouldRejectInvalidDuration(String text) {
    assertThatThrownBy(() -> QuantityParser.duration(text))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "MB", "1PB", "-1", "1,5 GB", "1 GB x"})
  void shouldRejectInvalidSize(String text) {
    assertThatThrownBy(() -> QuantityParser.bytes(text))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void shouldSuggestUnitForBareNumber() {
    assertThatThrownBy(() -> GatewaySettings.GATEWAY_HEARTBEAT.parse("25", "--x"))
        .hasMessage(
            "gateway.heartbeat: '25' is not allowed (--x); allowed: 1s to 5m (ms, s, m, h, d);"
                + " add a unit, such as 25s for seconds");
  }
}
