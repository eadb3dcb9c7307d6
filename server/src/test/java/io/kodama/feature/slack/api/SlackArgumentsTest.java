package io.kodama.feature.slack.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SlackArgumentsTest {
  private static final String FORM = "application/x-www-form-urlencoded";
  private static final String JSON = "application/json; charset=utf-8";
  private static final String MULTIPART = "multipart/form-data; boundary=XyZ";

  private static ObjectNode parse(String type, String body) {
    return SlackArguments.parse(Map.of(), type, body.getBytes(StandardCharsets.UTF_8));
  }

  private static String encode(String type, String text) {
    return switch (type) {
      case FORM -> "text=" + URLEncoder.encode(text, StandardCharsets.UTF_8);
      case JSON -> SlackJson.object().put("text", text).toString();
      default ->
          "--XyZ\r\nContent-Disposition: form-data; name=\"text\"\r\n\r\n"
              + text
              + "\r\n--XyZ--\r\n";
    };
  }

  private static String randomText(Random random, int maxLength) {
    int[] alphabet = "a 木🌲&=+%;#?\"\\{-\n".codePoints().toArray();
    int[] text =
        random
            .ints(random.nextInt(maxLength + 1), 0, alphabet.length)
            .map(i -> alphabet[i])
            .toArray();
    return new String(text, 0, text.length);
  }

  @ParameterizedTest
  @ValueSource(strings = {FORM, JSON, MULTIPART})
  void shouldKeepAnyText(String type) {
    Random random = new Random(44);
    for (int i = 0; i < 100; i++) {
      String text = randomText(random, i == 0 ? 20_000 : 20);
      assertThat(parse(type, encode(type, text)).required("text").asText()).isEqualTo(text);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {FORM, JSON, MULTIPART})
  void shouldParseOrRejectDamagedBodies(String type) {
    Random random = new Random(44);
    for (int i = 0; i < 200; i++) {
      StringBuilder body = new StringBuilder(encode(type, randomText(random, 10)));
      int at = random.nextInt(body.length());
      body.replace(at, at + random.nextInt(8), randomText(random, 3));
      try {
        parse(type, body.toString());
      } catch (SlackException e) {
        assertThat(e.error()).isIn("invalid_form_data", "invalid_json", "json_not_object");
      }
    }
  }

  @Test
  void shouldAcceptWhatCurlSends() {
    assertThat(parse(FORM, "channel=#general&text=a; b?"))
        .hasToString(parse(JSON, "{\"channel\":\"#general\",\"text\":\"a; b?\"}").toString());
    assertThat(parse(FORM, "{\"ts\":1800000000.000010}").get("ts").asText())
        .isEqualTo("1800000000.000010");
  }

  @Test
  void shouldNameTheProblem() {
    assertThatThrownBy(() -> parse(JSON, "{")).hasMessage("invalid_json");
    assertThatThrownBy(() -> parse(JSON, "[]")).hasMessage("json_not_object");
    assertThatThrownBy(() -> parse(FORM, "text=%zz")).hasMessage("invalid_form_data");
    assertThatThrownBy(() -> parse("multipart/form-data", "x")).hasMessage("invalid_form_data");
    assertThatThrownBy(() -> parse(FORM, "text=%00")).hasMessage("invalid_arguments");
    assertThatThrownBy(() -> parse(JSON, "{\"blocks\":[{\"\\u0000\":1}]}"))
        .hasMessage("invalid_arguments");
  }
}
