package io.kodama.feature.models;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.feature.models.ModelException.Reason;
import io.kodama.feature.models.StubModelServer.Request;
import io.kodama.feature.models.StubModelServer.Response;
import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.runtime.Json;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the chat and speech clients against the responses of different servers. */
class ModelClientsIT {
  private static final String SECRET = "confidential ";

  private final StubModelServer server = new StubModelServer();
  private final ModelHttpClient http = new ModelHttpClient(Duration.ofMinutes(1));
  private final ModelEndpoint endpoint = new ModelEndpoint(URI.create(server.url()), "m", "k3y");
  private final ChatClient chat = new ChatClient(http, endpoint, 8192);

  @AfterEach
  void stop() {
    http.close();
    server.close();
  }

  private static JsonNode complete(ChatClient client, int words) {
    ObjectNode schema = Json.JSON.createObjectNode().put("type", "object");
    schema.putArray("required").add("a");
    schema.putObject("properties").putObject("a").put("type", "integer");
    return client.complete("Count.", SECRET.repeat(words), schema, 100);
  }

  private static void assertFails(ChatClient client, int words, Reason reason) {
    assertThatExceptionOfType(ModelException.class)
        .isThrownBy(() -> complete(client, words))
        .matches(e -> e.reason() == reason, reason.name())
        .withMessageNotContainingAny("k3y", SECRET)
        .withNoCause();
  }

  private void assertFails(Response response, int words, Reason reason) {
    server.respond(_ -> response);
    assertFails(chat, words, reason);
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"a\":1}", "<think>{}?</think>\n{\"a\":1}", "```json\n{\"a\":1}\n```"})
  void shouldSendAStrictSchemaAndFindTheAnswer(String content) {
    server.answer(_ -> content);

    assertThat(complete(chat, 1).path("a").asInt()).isEqualTo(1);
    Request request = server.requests().getFirst();
    assertThat(request.path()).isEqualTo("/v1/chat/completions");
    assertThat(request.authorization()).isEqualTo("Bearer k3y");
    assertThat(request.body()).contains("\"strict\":true", "\"additionalProperties\":false");
  }

  @Test
  void shouldRememberTheParametersThatAHostedServiceRejects() {
    server.respond(
        request -> {
          if (request.json().has("max_tokens")) {
            return Response.error(400, "Use 'max_completion_tokens' instead.");
          }
          return Stream.of("temperature", "reasoning_effort", "chat_template_kwargs")
              .filter(request.json()::has)
              .map(name -> Response.error(400, "Unsupported parameter: '" + name + "'"))
              .findFirst()
              .orElse(Response.answer("{}"));
        });
    complete(chat, 1);
    complete(chat, 1);

    assertThat(server.requests()).hasSize(6);
    assertThat(server.requests().getLast().json().path("max_completion_tokens").asInt())
        .isEqualTo(100);
  }

  @Test
  void shouldLeaveRoomForReasoningThatCannotBeTurnedOff() {
    server.respond(
        request ->
            request.json().path("max_tokens").asInt() > 1000
                ? Response.answer("<think>Well.</think>{\"a\":1}")
                : Response.completion("<think>We", "length", 0));

    assertThat(complete(chat, 1).path("a").asInt()).isEqualTo(1);
  }

  @Test
  void shouldDetectEachKindOfTruncation() {
    assertFails(Response.contextExceeded(), 1, Reason.TOO_LONG);
    assertFails(Response.error(400, "The maximum context length is 9"), 1, Reason.TOO_LONG);
    assertFails(Response.completion("{\"a\":", "length", 0), 1, Reason.TOO_LONG);
    for (int kept : List.of(8192, 4096, 2050, 1500)) {
      assertFails(Response.completion("{}", "stop", kept), 2500, Reason.TOO_LONG);
    }

    server.respond(_ -> Response.completion("{}", "stop", 2600));
    assertThat(complete(chat, 2500)).isEmpty();
  }

  @Test
  void shouldDetectThatOllamaDroppedInputDuringItsAnswer() {
    String response =
        """
        {"system_fingerprint": "fp_ollama", "choices": [{"message": {"content": "{}"}}],
         "usage": {"prompt_tokens": 2990, "total_tokens": 3001}}""";
    String loaded = "{\"models\": [{\"name\": \"m:latest\", \"context_length\": %d}]}";
    server.respond(_ -> new Response(200, response));
    assertThat(complete(chat, 2500)).as("without the list of loaded models").isEmpty();

    server.serve("/api/ps", new Response(200, loaded.formatted(3001)));
    assertThat(complete(chat, 2500)).isEmpty();

    server.serve("/api/ps", new Response(200, loaded.formatted(3000)));
    assertFails(chat, 2500, Reason.TOO_LONG);
  }

  @Test
  void shouldReportFailuresWithoutTheKeyOrTheText() {
    assertFails(Response.error(401, "Incorrect key: k3y"), 1, Reason.REJECTED);
    assertFails(Response.error(400, "Invalid temperature in " + SECRET), 1, Reason.REJECTED);
    assertFails(Response.answer(SECRET), 1, Reason.BAD_ANSWER);
    assertFails(new Response(200, "<html>" + SECRET), 1, Reason.BAD_ANSWER);

    server.hang();
    BoundedHttpClient.Waiter expired =
        (_, _, _) -> {
          throw new TimeoutException();
        };
    try (var late = new ModelHttpClient(new BoundedHttpClient(null, Duration.ofDays(1), expired))) {
      assertFails(new ChatClient(late, endpoint, 8192), 1, Reason.TIMED_OUT);
    }
  }

  @Test
  void shouldEstimateMoreTokensForDigitsAndJapanese() {
    assertThat(chat.fits("", "word ".repeat(2000), 1000)).isTrue();
    assertThat(chat.fits("", "word ".repeat(2000), 5000)).isFalse();
    assertThat(chat.fits("", "12345".repeat(2000), 0)).isFalse();
    assertThat(chat.fits("", "見積もりは".repeat(2000), 0)).isFalse();
  }

  private String transcribe(Response response) {
    server.respond(_ -> response);
    byte[] audio = {0, (byte) 0xFF, 13, 10};
    return new SpeechClient(http, endpoint)
        .transcribe(
            "layoffs\".webm", "audio/webm;codecs=opus", 4, () -> new ByteArrayInputStream(audio));
  }

  @Test
  void shouldUploadAudioWithoutItsName() {
    assertThat(transcribe(Response.transcript(" Hello\n there.\n"))).isEqualTo("Hello there.");
    assertThat(server.requests().getFirst().body())
        .contains(
            "name=\"model\"\r\n\r\nm\r\n",
            "filename=\"audio.webm\"\r\nContent-Type: audio/webm\r\n\r\n\0ÿ\r\n\r\n--")
        .doesNotContain("layoffs");
  }

  @Test
  void shouldRecognizeTheSilenceAndTheErrorsOfWhisperCpp() {
    assertThat(transcribe(Response.transcript(" [BLANK_AUDIO]\n"))).isEmpty();
    assertThatExceptionOfType(ModelException.class)
        .isThrownBy(() -> transcribe(Response.json(Map.of("error", "FFmpeg conversion failed."))))
        .matches(e -> e.reason() == Reason.BAD_ANSWER);
  }
}
