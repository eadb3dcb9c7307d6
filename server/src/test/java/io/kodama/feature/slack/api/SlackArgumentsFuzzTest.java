package io.kodama.feature.slack.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Fuzzes the body formats of the Web API, which are parsed before authentication. */
class SlackArgumentsFuzzTest {
  private static final List<String> TOKENS =
      List.of(
          "{\"a\":",
          "[",
          "9",
          "a=",
          "&",
          "%5B",
          "%",
          "\r\n",
          "--b\r\n",
          "--b\r\nContent-Disposition: form-data; name=a",
          "\r\n\r\n",
          "; a=\"",
          "\r\n--b--");

  private static void parseOrReject(String body) {
    for (String type :
        List.of(
            "application/json",
            "application/x-www-form-urlencoded",
            "multipart/form-data; boundary=b")) {
      try {
        SlackArguments.parse(Map.of(), type, body.getBytes(UTF_8));
      } catch (SlackException e) {
        assertThat(e.error())
            .isIn("invalid_json", "json_not_object", "invalid_form_data", "invalid_arguments");
      }
    }
  }

  @Test
  void shouldParseOrRejectAnyBody() {
    Fuzz.forEachSeed(random -> parseOrReject(Fuzz.randomText(random, TOKENS, 12)));
  }

  @Test
  void shouldParseInLinearTime() {
    Fuzz.forEachPattern(TOKENS, 256 * 1024, SlackArgumentsFuzzTest::parseOrReject);
  }

  @Test
  void shouldNotExpandExponents() {
    Fuzz.runCapped(
        "exponents",
        () ->
            SlackArguments.parseJson("[1e999999999, 1e-999999999]", "invalid_json")
                .forEach(
                    number ->
                        assertThat(number.asText() + number.asInt() + number.asLong())
                            .hasSizeLessThan(100)));
  }
}
