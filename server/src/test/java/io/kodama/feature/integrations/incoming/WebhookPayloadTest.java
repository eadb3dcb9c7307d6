package io.kodama.feature.integrations.incoming;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.kodama.Fuzz;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiJson;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class WebhookPayloadTest {

  static List<Arguments> bodies() {
    return List.of(
        arguments("{\"text\": \"a\nb\r\n\t森\"}\n", "a\nb\r\n\t森"),
        arguments("\uFEFF{\"text\": \"a&payload=b\"}", "a&payload=b"),
        arguments("{\"text\": \"C:\\data\\users \\d+ it\\'s\\n\"}", "C:\\data\\users \\d+ it's\n"),
        arguments("{text: 'a \"b\"',}", "a \"b\""),
        arguments("payload={\"text\": \"100% of C++ & more\"}", "100% of C++ & more"),
        arguments("payload={\"text\": \"1+1 %26 森\nb\"}&channel=x", "1+1 & 森\nb"),
        arguments("token=x&payload=%7B%22text%22%3A%22a+%2B%0A%22%7D&channel=x", "a +\n"),
        arguments("%7B%22text%22%3A%22a%22%7D", "a"),
        arguments(
            """
            --x\r
            Content-Disposition: form-data; name="payload"\r
            \r
            {"text": "a
            森"}\r
            --x--\r
            """,
            "a\n森"));
  }

  @ParameterizedTest
  @MethodSource("bodies")
  void shouldReadWhatShellScriptsSend(String body, String text) {
    assertThat(text(body.getBytes(UTF_8))).isEqualTo(text);
  }

  @Test
  void shouldReadUtf16WithAByteOrderMark() {
    assertThat(text("\uFEFF{\"text\": \"森\\n\"}\r\n".getBytes(UTF_16LE))).isEqualTo("森\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "hello", "payload=", "--x", "{\"text\": \"a \"b\"\"}", "{\"text\": \"é!\"}"})
  void shouldRejectAnythingElse(String body) {
    assertThatThrownBy(() -> WebhookPayloadParser.parse(body.getBytes(ISO_8859_1)))
        .isInstanceOf(ApiException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"x", "------------------------8a1f", "a=b:c/d", "a b,c"})
  void shouldReadThePayloadAmongOtherParts(String boundary) {
    String form =
        """
        --%1$s\r
        Content-Disposition: form-data; name="file"; filename="payload"\r
        \r
        ; name=payload;\r
        --%1$s\r
        content-disposition: form-data; name=payload\r
        Content-Type: application/json; charset=utf-8\r
        \r
        {"text": "é\r
        -- Ann"}\r
        --%1$s--"""
            .formatted(boundary);

    assertThat(text(form.getBytes(UTF_8))).isEqualTo("é\r\n-- Ann");
    assertThatThrownBy(() -> text(form.getBytes(ISO_8859_1))).isInstanceOf(ApiException.class);
  }

  @Test
  void shouldNeverChangeTheTextOfValidJson() {
    List<String> tokens =
        List.of("\\", "\"", "'", "u", "n", "\n", " ", "%", "41", "+", "&payload=", "}", "森", "$0");
    Fuzz.forEachSeed(
        random -> {
          String text = Fuzz.randomText(random, tokens, 20);
          byte[] json = ApiJson.write(Map.of("text", text));
          String form = "payload=" + URLEncoder.encode(new String(json, UTF_8), UTF_8);

          assertThat(text(json)).isEqualTo(text);
          assertThat(text(form.getBytes(UTF_8))).isEqualTo(text);
        });
  }

  private static String text(byte[] body) {
    return WebhookPayloadParser.parse(body).path("text").textValue();
  }
}
