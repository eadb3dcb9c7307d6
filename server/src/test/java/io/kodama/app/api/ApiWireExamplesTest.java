package io.kodama.app.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.SharedRows;
import io.kodama.app.api.OpenApiValidator.Operation;
import io.kodama.core.rest.ApiJson;
import io.kodama.docs.ApiSpecification;
import io.kodama.docs.WireExamples;
import io.kodama.feature.sidebar.Sidebar;
import io.kodama.feature.sidebar.SidebarStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the server parses the example requests in {@code docs/wire}, and that the examples
 * match the specification. The tests of the TypeScript client require an example of each operation
 * with a JSON body. {@link ValidatingApiClient} validates responses against the specification in
 * every API test.
 */
class ApiWireExamplesTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String JSON_CONTENT = "/content/application~1json/schema";

  /** Loaded once, because each example runs as a separate test. */
  private static final ApiSpecification DESCRIPTION = ApiSpecification.strict("openapi.yaml");

  private static final List<Operation> OPERATIONS = withoutAliases(new OpenApiValidator());

  /** The types that each request body is parsed into, by {@code operationId}. */
  private static final Map<String, String> REQUEST_TYPES = SharedRows.REQUEST_TYPES.map();

  private static List<Operation> withoutAliases(OpenApiValidator validator) {
    List<Operation> operations = new ArrayList<>(validator.operations());
    operations.removeAll(validator.deprecatedAliases().keySet());
    return operations;
  }

  static Stream<JsonNode> exchanges() {
    return Stream.of("http.json", "http-openapi.json").flatMap(WireExamples::of);
  }

  static Stream<JsonNode> requests() {
    return exchanges().filter(example -> example.has("request"));
  }

  /** Returns the operations that have a JSON request body and an example. */
  static List<Operation> operationsWithRequests() {
    return exchanges()
        .map(ApiWireExamplesTest::operation)
        .distinct()
        .filter(operation -> !requestSchema(operation).isMissingNode())
        .toList();
  }

  private static JsonNode requestSchema(Operation operation) {
    return DESCRIPTION.at(operation.pointer() + "/requestBody" + JSON_CONTENT);
  }

  private static String id(Operation operation) {
    return DESCRIPTION.at(operation.pointer() + "/operationId").textValue();
  }

  private static Operation operation(JsonNode example) {
    String id = example.get("operation").textValue();
    return OPERATIONS.stream().filter(o -> id(o).equals(id)).findFirst().orElseThrow();
  }

  @ParameterizedTest
  @MethodSource("requests")
  void shouldParseEachExampleRequest(JsonNode example) throws IOException, ClassNotFoundException {
    JsonNode request = example.get("request");
    String operation = example.get("operation").textValue();

    ObjectNode parsed = JSON.createObjectNode();
    for (String type : Objects.requireNonNull(REQUEST_TYPES.get(operation)).split(" ", -1)) {
      parsed.setAll(roundTrip(request, Class.forName(type)));
    }

    assertThat(withoutNulls(parsed)).isEqualTo(withoutNulls(request));
  }

  private static ObjectNode roundTrip(JsonNode request, Class<?> type) throws IOException {
    byte[] body = request.toString().getBytes(StandardCharsets.UTF_8);
    Object read =
        type == Sidebar.class
            ? new SidebarStore.Versioned(request.get("rev").longValue(), Sidebar.parse(body))
            : ApiJson.read(body, type);
    return (ObjectNode) JSON.readTree(ApiJson.write(read));
  }

  /** An optional field may be absent or null. */
  private static JsonNode withoutNulls(JsonNode value) {
    JsonNode copy = value.deepCopy();
    if (copy.isObject()) {
      copy.properties().removeIf(field -> field.getValue().isNull());
    }
    copy.forEach(ApiWireExamplesTest::removeNulls);
    return copy;
  }

  private static void removeNulls(JsonNode value) {
    if (value.isObject()) {
      value.properties().removeIf(field -> field.getValue().isNull());
    }
    value.forEach(ApiWireExamplesTest::removeNulls);
  }

  @ParameterizedTest
  @MethodSource("exchanges")
  void shouldMatchSchemaInEachExample(JsonNode example) {
    String pointer = operation(example).pointer();
    if (example.has("request")) {
      JsonNode schema = DESCRIPTION.at(pointer + "/requestBody" + JSON_CONTENT);
      assertThat(DESCRIPTION.validate(schema, example.get("request"))).isEmpty();
    }
    JsonNode described = DESCRIPTION.at(pointer + "/responses/" + example.get("status"));
    if (example.has("answer")) {
      JsonNode schema = described.get("content").elements().next().get("schema");
      JsonNode answer = example.get(example.has("means") ? "means" : "answer");
      assertThat(DESCRIPTION.validate(schema, answer)).isEmpty();
    } else {
      assertThat(described.has("content")).isFalse();
    }
  }

  /** A response field needs no example, because the clients' types are generated. */
  @ParameterizedTest
  @MethodSource("operationsWithRequests")
  void shouldHaveExampleForEachRequestField(Operation operation) {
    JsonNode schema = requestSchema(operation);
    Set<String> shown = new TreeSet<>();
    exchanges()
        .flatMap(example -> Stream.of(example.path("request"), example.path("answer")))
        .filter(body -> body.isObject() && DESCRIPTION.validate(schema, body).isEmpty())
        .forEach(body -> shown.addAll(WireExamples.fields(body)));

    assertThat(shown).as(schema.toString()).containsAll(DESCRIPTION.fields(schema));
  }

  @Test
  void shouldMapEveryExampleRequestToType() {
    assertThat(operationsWithRequests())
        .extracting(ApiWireExamplesTest::id)
        .containsExactlyInAnyOrderElementsOf(REQUEST_TYPES.keySet());
  }
}
