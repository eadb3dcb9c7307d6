package io.kodama.feature.models;

import static io.kodama.feature.models.RealModelServer.CONTEXT;
import static io.kodama.feature.models.RealModelServer.MODEL;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.feature.models.StubModelServer.Response;
import io.kodama.model.RoomId;
import io.kodama.platform.runtime.Json;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the API with llama.cpp and Ollama. No assertion depends on the model's quality. */
@Tag("long")
@Requires({Program.LLAMA, Program.OLLAMA, Program.WEIGHTS})
@ParameterizedClass
@ValueSource(strings = {"llama.cpp", "Ollama"})
class RealLanguageModelsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(15);

  @AutoClose private static RealModelServer ollama;
  @AutoClose private static RealModelServer llama;

  @Parameter private String serverName;

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final RoomId room = api.createGroup(ann);
  private final List<Call> calls = new CopyOnWriteArrayList<>();
  @AutoClose private final StubModelServer proxy = new StubModelServer();

  /** A call that the proxy has passed on to the real server. */
  private record Call(String input, Response response) {
    JsonNode json() {
      return ModelHttpClient.parseObject(response.body()).orElseThrow();
    }

    boolean hadTooLongInput() {
      return response.body().contains("exceed_context_size_error")
          || json().at("/usage/prompt_tokens").asInt() >= CONTEXT;
    }

    /** Whether the model had the whole input until the end of its answer. */
    boolean isComplete() {
      return json().at("/choices/0/finish_reason").asText().equals("stop")
          && json().at("/usage/total_tokens").asInt() <= CONTEXT;
    }
  }

  @BeforeAll
  static void startServers(@TempDir Path ollamaFolder, @TempDir Path llamaFolder)
      throws IOException {
    ollama = RealModelServer.ollama(ollamaFolder);
    llama = RealModelServer.llama(llamaFolder, ollama);
  }

  @AfterEach
  void disconnect() {
    api.resetConfig();
  }

  @Test
  void shouldPassTheConnectionTest() {
    TestResponse result = testConnection(MODEL, CONTEXT);

    assertThat(result.text("ok")).as(result.body()).isEqualTo("true");
    assertThat(result.fieldValues("steps", "name")).contains("model", "schema", "context");
    assertThat(result.fieldValues("steps", "warning")).containsOnly("false");
  }

  @Test
  void shouldReportASmallerContextThanConfigured() {
    TestResponse result = testConnection(MODEL, 4 * CONTEXT);

    assertThat(result.text("ok")).as(result.body()).isEqualTo("false");
    assertThat(result.fieldValues("steps", "detail").getLast()).contains(CONTEXT + " tokens");
  }

  /** Ollama rejects an unknown name, and llama.cpp ignores it. */
  @Test
  void shouldOfferTheServersModelForAnUnknownName() {
    TestResponse result = testConnection("unknown", CONTEXT);

    assertThat(result.fieldValues("steps", "detail")).anyMatch(detail -> detail.contains(MODEL));
  }

  @Test
  void shouldKeepCodeAndLinksOrReturnNoTranslation() {
    connect(CONTEXT);
    send("Bitte starte `make check` und lies https://example.com/plan");

    JsonNode result =
        poll("/translations", Map.of("language", "en", "seqs", List.of(1))).at("/translations/0");

    assertThat(calls).singleElement().matches(Call::isComplete);
    String answer = calls.getFirst().json().at("/choices/0/message/content").asText();
    assertThat(ModelHttpClient.parseObject(answer).orElseThrow().fieldNames())
        .toIterable()
        .containsExactly("source_language", "translation");
    assertThat(result.path("status").asText())
        .as("%s from %s", result, answer)
        .isIn("translated", "same_language", "unfaithful");
    if (result.has("content")) {
      assertThat(result.path("content").asText())
          .contains("`make check`", "https://example.com/plan");
    }
  }

  @Test
  void shouldSplitAConversationThatExceedsTheContext() {
    connect(CONTEXT);

    summarizeLongConversation();

    assertThat(calls).noneMatch(Call::hadTooLongInput);
  }

  @Test
  void shouldSplitAgainIfTheServersContextIsSmallerThanConfigured() {
    connect(4 * CONTEXT);

    summarizeLongConversation();

    assertThat(calls.getFirst()).matches(Call::hadTooLongInput);
  }

  /** The schema forces an answer of at least 200 tokens. Ollama would return all of it. */
  @Test
  void shouldRejectAnAnswerDuringWhichTheContextFilledUp() {
    connect(4 * CONTEXT);
    ObjectNode schema = Json.JSON.createObjectNode().put("type", "object");
    schema.putArray("required").add("number");
    schema
        .putObject("properties")
        .putObject("number")
        .putArray("enum")
        .add("0123456789".repeat(20));
    String input = "1".repeat(CONTEXT - 100);

    try (ModelHttpClient http = new ModelHttpClient(TIMEOUT)) {
      var chat =
          new ChatClient(http, new ModelEndpoint(URI.create(proxy.url()), MODEL, ""), 4 * CONTEXT);
      assertThatExceptionOfType(ModelException.class)
          .isThrownBy(() -> chat.complete("Reply.", input, schema, 400))
          .matches(e -> e.reason() == ModelException.Reason.TOO_LONG);
    }
    assertThat(calls).singleElement().matches(call -> !call.hadTooLongInput());
  }

  private void summarizeLongConversation() {
    List<String> messages =
        IntStream.rangeClosed(1, 8)
            .mapToObj(n -> "Parcel %d has shipped.%s".formatted(n, " Thank you all.".repeat(25)))
            .toList();
    messages.forEach(this::send);

    JsonNode summary = poll("/summaries", Map.of("language", "en", "after_seq", 0));

    assertThat(summary.path("message_count").asInt())
        .as("%s after %s", summary, calls)
        .isEqualTo(8);
    assertThat(summary.path("points")).isNotEmpty();
    assertThat(summary.findValues("seqs"))
        .allSatisfy(seqs -> assertThat(seqs).isNotEmpty().allMatch(seq -> seq.asInt() <= 8));
    assertThat(calls.stream().filter(Call::isComplete).map(Call::input).collect(joining()))
        .as("the complete calls of %s", calls)
        .contains(messages);
  }

  private RealModelServer server() {
    return serverName.equals("Ollama") ? ollama : llama;
  }

  private static Map<String, String> settings(String url, String name, int context) {
    return Map.of("model.url", url, "model.name", name, "model.context", String.valueOf(context));
  }

  private TestResponse testConnection(String name, int context) {
    return api.admin()
        .post("/admin/model/test", Map.of("values", settings(server().url(), name, context)));
  }

  /** Connects the real server through a proxy that records the calls. */
  private void connect(int context) {
    proxy.respond(
        request -> {
          Response response = server().post(request.path(), request.body());
          calls.add(new Call(request.input(), response));
          proxy.serve("/api/ps", server().get("/api/ps"));
          return response;
        });
    api.runtimeSettings().updateAsOperator(settings(proxy.url(), MODEL, context));
  }

  private void send(String content) {
    ann.post("/rooms/" + room + "/messages", ApiFixture.newMessage(content));
  }

  private JsonNode poll(String path, Map<String, Object> body) {
    return await()
        .atMost(TIMEOUT)
        .until(
            () -> ann.post("/rooms/" + room + path, body).json(),
            json -> !json.findValuesAsText("status").contains("pending"));
  }
}
