package io.kodama.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.api.model.Room;
import io.kodama.api.model.RoomType;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the generated classes with the OpenAPI description and the wire examples. */
class ApiClientGenerationTest {

  private static final ObjectMapper JSON = new BodyMapper();
  private static final Path OPERATIONS = Path.of("target/classes/io/kodama/api/operations");
  private static final Map<String, Class<?>> RESULT_TYPES = new HashMap<>();

  @BeforeAll
  static void findMethods() throws IOException, ClassNotFoundException {
    try (var files = Files.newDirectoryStream(OPERATIONS, "*Api.class")) {
      for (Path file : files) {
        String name = file.getFileName().toString().replace(".class", "");
        for (Method method : Class.forName("io.kodama.api.operations." + name).getMethods()) {
          RESULT_TYPES.put(method.getName(), method.getReturnType());
        }
      }
    }
  }

  @Test
  void shouldHaveAMethodForEachOperation() throws IOException {
    List<String> operations =
        Pattern.compile("operationId: (\\w+)")
            .matcher(Files.readString(Path.of("../docs/openapi.yaml")))
            .results()
            .map(match -> match.group(1))
            .toList();

    assertThat(operations).isNotEmpty().isSubsetOf(RESULT_TYPES.keySet());
  }

  static Stream<JsonNode> responses() throws IOException {
    return Stream.of(
            JSON.readTree(Path.of("../docs/wire/http.json").toFile()),
            JSON.readTree(Path.of("../docs/wire/http-openapi.json").toFile()))
        .flatMap(JsonNode::valueStream)
        .filter(example -> example.get("status").intValue() < 300)
        .filter(example -> example.path("answer").isObject());
  }

  @ParameterizedTest
  @MethodSource("responses")
  void shouldReadEveryFieldOfAResponse(JsonNode example) throws IOException {
    Class<?> type = RESULT_TYPES.get(example.get("operation").textValue());

    Object response = JSON.treeToValue(example.get("answer"), type);

    JsonNode expected = example.get(example.has("means") ? "means" : "answer");
    assertContains(JSON.readTree(JSON.writeValueAsString(response)), expected, "");
  }

  /** The actual value can also have the default values of absent fields. */
  private static void assertContains(JsonNode actual, JsonNode expected, String path) {
    if (expected.isObject()) {
      expected.forEachEntry(
          (name, value) -> assertContains(actual.path(name), value, path + "/" + name));
    } else if (expected.isArray()) {
      for (int i = 0; i < expected.size(); i++) {
        assertContains(actual.path(i), expected.get(i), path + "/" + i);
      }
    } else {
      assertThat(valueOf(actual)).as(path).isEqualTo(valueOf(expected));
    }
  }

  /** Ignores the notation of numbers and times, and the difference between null and absent. */
  private static String valueOf(JsonNode node) {
    if (node.isNumber()) {
      return node.decimalValue().stripTrailingZeros().toPlainString();
    }
    if (node.asText().matches("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z")) {
      return OffsetDateTime.parse(node.textValue()).toString();
    }
    return node.isMissingNode() ? "null" : node.toString();
  }

  @Test
  void shouldAcceptFieldsAndEnumValuesOfALaterRelease() throws IOException {
    String response =
        """
        {"room_id": "5", "room_type": "forum", "role": "moderator", "later": {"a": [1]}}
        """;

    Room room = JSON.readValue(response, Room.class);

    assertThat(room.getRoomId()).isEqualTo("5");
    assertThat(room.getRoomType()).isEqualTo(RoomType.UNKNOWN_DEFAULT_OPEN_API);
    assertThat(room.getRole()).hasToString("unknown_default_open_api");
  }
}
