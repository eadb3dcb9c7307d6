package io.kodama.app.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.InvalidValues.Variant;
import io.kodama.app.api.OpenApiValidator.Operation;
import io.kodama.core.rest.Api;
import io.kodama.docs.ApiSpecification;
import io.kodama.feature.signin.oidc.FakeIdentityProvider;
import io.kodama.platform.config.TeamOverrides;
import io.kodama.platform.db.Sql;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/**
 * Sends each operation of the OpenAPI description with one invalid field or parameter at a time.
 * Each request must get a 4xx status that names it, and must not change the database. The {@link
 * ValidRequest} is sent last, which proves that the others had no second fault. If it cannot
 * succeed here, no other request may get its error.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InvalidInputIT {
  private static final ApiSpecification SPECIFICATION = ApiSpecification.lenient("openapi.yaml");

  /** Nginx and the server reject a longer request line before any route sees it. */
  private static final int MAX_QUERY_VALUE_LENGTH = 3_000;

  /** Values that the schemas exclude, but that the server applies as its description states. */
  private static final Set<String> APPLIED =
      Set.of(
          // An empty string clears the value.
          "PATCH /users/me status.emoji \"\"",
          "PATCH /users/me status.text \"\"",
          // Typed clients send empty values for the read-only fields that they did not receive.
          "PUT /users/me/notifications keywords \"\"",
          "PUT /users/me/notifications keywords {}",
          "PUT /users/me/notifications large_channel_level \"\"",
          "PUT /users/me/notifications large_channel_level {}",
          "PUT /users/me/notifications paused_until \"\"",
          "PUT /users/me/notifications paused_until {}");

  private final ApiFixture api = new ApiFixture();
  private final FakeIdentityProvider provider = new FakeIdentityProvider();
  private final ValidatingApiClient server =
      api.serve(TeamOverrides.NONE, provider.config("company", List.of(), Map.of()));
  private final InvalidValues values = new InvalidValues(SPECIFICATION);
  private final Sql checksums = checksumQuery();

  /**
   * A request with one invalid value.
   *
   * @param path the names that lead to the value
   */
  private record Case(List<String> path, String value, ValidRequest request) {}

  @AfterAll
  void stopProvider() {
    provider.close();
  }

  @TestFactory
  Stream<DynamicTest> shouldRejectEveryInvalidValueByName() {
    Set<Operation> aliases = api.description().deprecatedAliases().keySet();
    return api.description().operations().stream()
        .filter(operation -> !aliases.contains(operation))
        .filter(
            operation -> !parameters(operation).isEmpty() || !bodySchema(operation).isMissingNode())
        .map(operation -> dynamicTest(operation.name(), () -> check(operation)));
  }

  private void check(Operation operation) {
    try (RequestScene scene = new RequestScene(api, server, provider)) {
      check(operation, ValidRequest.of(operation, api.description()), scene);
    }
  }

  private void check(Operation operation, ValidRequest valid, RequestScene scene) {
    scene.prepare(valid);
    TestResponse refusal = valid.isAccepted() ? null : scene.send(valid);
    Set<String> before = readChecksums();
    List<String> problems = new ArrayList<>();
    for (Case invalid : cases(operation, valid, scene)) {
      String problem = findProblem(scene, invalid, refusal);
      if (!problem.isEmpty()) {
        problems.add(
            "%s = %.40s: %.300s"
                .formatted(String.join(".", invalid.path()), invalid.value(), problem));
      }
    }
    readChecksums().stream()
        .filter(table -> !before.contains(table))
        .forEach(table -> problems.add("changed the table " + table));
    TestResponse reply = scene.send(valid);
    if (valid.isAccepted() ? reply.status() >= 300 : reply.status() != valid.status()) {
      problems.add(
          "correct `valid_requests` in shared-tests.yaml: " + reply.status() + " " + reply.body());
    }
    assertThat(problems).withFailMessage(() -> report(operation, problems)).isEmpty();
  }

  private static String report(Operation operation, List<String> problems) {
    return problems.stream()
        .map(problem -> "\n" + operation.name() + " | " + problem)
        .collect(Collectors.joining());
  }

  private static String findProblem(
      RequestScene scene, Case invalid, @Nullable TestResponse refusal) {
    TestResponse reply;
    try {
      reply = scene.send(invalid.request());
    } catch (AssertionError mismatch) {
      return String.valueOf(mismatch.getMessage()).replaceAll("\\s+", " ").replaceFirst(".*?→", "");
    }
    if (reply.status() / 100 != 4) {
      return "accepted with " + reply.status();
    }
    if (invalid.request().method().equals("HEAD")) {
      return "";
    }
    if (refusal != null && reply.body().equals(refusal.body())) {
      return "the unrelated error " + reply.body();
    }
    String detail = reply.body().startsWith("{") ? reply.text("detail") : reply.body();
    boolean namesMissingField = invalid.value().equals("{}") && detail.endsWith(" is required");
    boolean namesSetting = invalid.path().equals(List.of("values")) && detail.contains(": ");
    return detail.contains(invalid.path().getLast()) || namesMissingField || namesSetting
        ? ""
        : reply.status() + " " + detail;
  }

  private List<Case> cases(Operation operation, ValidRequest valid, RequestScene scene) {
    List<Case> cases = new ArrayList<>();
    for (JsonNode parameter : parameters(operation)) {
      String name = parameter.get("name").asText();
      String place = parameter.get("in").asText();
      JsonNode schema = parameter.get("schema");
      List<String> texts = new ArrayList<>(values.ofParameter(schema, name));
      texts.removeIf(text -> text.length() > MAX_QUERY_VALUE_LENGTH);
      if (place.equals("header")) {
        texts.removeIf(text -> text.contains("\0")); // HTTP cannot carry it
      }
      if (!place.equals("path") && parameter.path("required").asBoolean()) {
        cases.add(new Case(List.of(name), "", valid.without(name)));
      }
      if (place.equals("path")) {
        // An empty segment selects another route, and a secret has no format.
        texts.removeIf(text -> text.isEmpty() || text.contains("\0"));
        if (scene.expand(valid.segment(name)).matches("[0-9]+")) {
          texts.add("undefined");
        }
      }
      for (String text : texts) {
        String encoded =
            place.equals("header") ? text : URLEncoder.encode(text, UTF_8).replace("+", "%20");
        cases.add(new Case(List.of(name), encoded, valid.with(place, name, encoded)));
      }
      if (place.equals("query")) {
        String first = valid.query().getOrDefault(name, values.sample(schema, 0).asText());
        String twice = first + "&" + name + "=other";
        cases.add(new Case(List.of(name), twice, valid.with(place, name, twice)));
      }
    }
    if (!bodySchema(operation).isMissingNode()) {
      for (Variant variant : values.of(bodySchema(operation), valid.json(), List.of())) {
        cases.add(
            new Case(
                variant.path(),
                variant.part().toString(),
                valid.withBody(variant.whole().toString())));
      }
    }
    String name = operation.name().replace(Api.BASE, "");
    cases.removeIf(
        one -> APPLIED.contains(name + " " + String.join(".", one.path()) + " " + one.value()));
    return cases;
  }

  private static List<JsonNode> parameters(Operation operation) {
    return Stream.of(operation.pointer(), operation.pointer().replaceFirst("/\\w+$", ""))
        .flatMap(pointer -> SPECIFICATION.at(pointer + "/parameters").valueStream())
        .map(SPECIFICATION::resolve)
        .toList();
  }

  private static JsonNode bodySchema(Operation operation) {
    return SPECIFICATION.at(operation.pointer() + "/requestBody/content/application~1json/schema");
  }

  /** Leaves out when a credential was last used, which a rejected request also changes. */
  private Sql checksumQuery() {
    return Sql.parse(
        api
            .database
            .query(Sql.parse("SELECT tablename FROM pg_tables WHERE schemaname = current_schema()"))
            .all(row -> row.getString(1))
            .stream()
            .filter(table -> !table.equals("block_image_key")) // generated at its first use
            .map(
                table ->
                    "SELECT concat('%1$s ', sum(hashtext(CAST(to_jsonb(t) - 'used_at' AS text)))) FROM %1$s t"
                        .formatted(table))
            .collect(Collectors.joining(" UNION ALL ")));
  }

  private Set<String> readChecksums() {
    return new HashSet<>(api.database.query(checksums).all(row -> row.getString(1)));
  }
}
