package io.kodama.feature.models;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.TestResponse;
import io.kodama.feature.models.StubModelServer.Response;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests "Test connection". */
class ModelCheckIT {
  private final ApiFixture api = ApiFixture.shared();
  private final StubModelServer server = new StubModelServer();
  private final Map<String, String> values = new HashMap<>(server.settings());

  @BeforeEach
  void answerCorrectly() {
    server.respond(ModelCheckIT::correctResponse);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private static Response correctResponse(StubModelServer.Request request) {
    return request.path().endsWith("/transcriptions")
        ? Response.transcript("")
        : Response.answer(Map.of("kodama_check", "passed"));
  }

  private TestResponse test() {
    return api.admin().post("/admin/model/test", Map.of("values", values));
  }

  private void assertFailsAt(String step, String detail) {
    TestResponse report = test();
    assertThat(report.json().path("ok").asBoolean(true)).as(report.body()).isFalse();
    assertThat(report.fieldValues("steps", "name")).as(report.body()).endsWith(step);
    assertThat(report.fieldValues("steps", "detail").getLast()).contains(detail);
    assertThat(report.body()).doesNotContain("k3y");
  }

  @Test
  void shouldPassWithoutSaving() {
    TestResponse report = test();

    assertThat(report.fieldValues("steps", "name"))
        .containsExactly("connect", "credentials", "model", "schema", "speech", "context");
    assertThat(report.fieldValues("steps", "ok")).containsOnly("true");
    assertThat(api.admin().get("/model").json()).isEmpty();
  }

  @Test
  void shouldReportAStoppedServer() {
    server.close();
    assertFailsAt("connect", "refused");
  }

  @Test
  void shouldReportARejectedKeyWithoutQuotingIt() {
    values.put("model.key", "k3y");
    server.respond(_ -> Response.error(401, "Incorrect key: k3y"));
    assertFailsAt("credentials", "rejected the API key");
    server.respond(_ -> Response.error(400, "Expired key: k3y"));
    assertFailsAt("model", "Expired key");
  }

  @Test
  void shouldListTheNamesForAnUnknownOrMissingModel() {
    server.respond(_ -> Response.error(404, "model not found"));
    values.put("model.name", "typo");
    assertFailsAt("model", "offers: stub-chat, stub-speech");
    values.keySet().retainAll(Set.of("model.url"));
    assertFailsAt("model", "offers: stub-chat, stub-speech");
  }

  @Test
  void shouldReportAServerThatIgnoresOrRejectsTheSchema() {
    server.answer(_ -> "Hello!");
    assertFailsAt("schema", "json_schema");
    server.respond(_ -> Response.error(400, "This response_format is unavailable"));
    assertFailsAt("schema", "json_schema");
  }

  @Test
  void shouldReportAMissingSpeechEndpoint() {
    values.remove("model.name");
    server.respond(_ -> Response.error(404, "not found"));
    assertFailsAt("speech", "/v1/audio/transcriptions");
  }

  @Test
  void shouldReportASmallerContext() {
    server.respond(
        request ->
            request.body().contains(" a a a")
                ? Response.completion("{}", "stop", 2048)
                : correctResponse(request));
    assertFailsAt("context", "does not accept 4096 tokens");

    Object loaded = Map.of("name", "stub-chat:latest", "context_length", 2048);
    server.serve("/api/ps", Response.json(Map.of("models", List.of(loaded))));
    assertFailsAt("context", "accepts 2048 tokens");

    server.serve(
        "/props", Response.json(Map.of("default_generation_settings", Map.of("n_ctx", 1024))));
    assertFailsAt("context", "accepts 1024 tokens");
  }
}
