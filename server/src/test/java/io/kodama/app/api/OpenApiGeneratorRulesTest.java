package io.kodama.app.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.rest.ApiJson;
import io.kodama.docs.ApiSpecification;
import io.kodama.platform.config.ServerRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rejects valid schemas from which OpenAPI Generator makes a broken or untyped client. */
class OpenApiGeneratorRulesTest {
  private static final Path SOURCE = Path.of("../docs/openapi.yaml");

  private final ApiSpecification specification = ApiSpecification.lenient("openapi.yaml");

  @Test
  void shouldUseAlternativesOnlyForNull() {
    assertNoSchema(
        "Use one flat object. For a nullable enum, add null to its type and its values.",
        (_, schema) ->
            schema.has("anyOf") || (schema.has("oneOf") && !isNullable(schema.get("oneOf"))));
  }

  private static boolean isNullable(JsonNode alternatives) {
    return alternatives.size() == 2
        && (alternatives.get(0).has("$ref") || alternatives.get(0).has("type"))
        && alternatives.get(1).path("type").asText().equals("null");
  }

  @Test
  void shouldDeclareTheTypeOfConstants() {
    assertNoSchema("Add a type.", (_, schema) -> schema.has("const") && !schema.has("type"));
  }

  /** The Python client would compare the value with the string "true". */
  @Test
  void shouldHideBooleanConstants() throws IOException {
    Pattern constant = Pattern.compile("[ {](const: |enum: \\[)(true|false)\\b");

    assertThat(Files.readAllLines(SOURCE))
        .filteredOn(constant.asPredicate())
        .as("Write {type: boolean, x-const: true}.")
        .isEmpty();
  }

  /** The generator would replace the referenced type with an empty one. */
  @Test
  void shouldHidePropertiesBesideAReference() throws IOException {
    Pattern siblings = Pattern.compile("\n( +)\\$ref: .*\n\\1properties:\n.*\n.*");

    assertThat(siblings.matcher(Files.readString(SOURCE)).results().map(MatchResult::group))
        .as("Write x-properties.")
        .isEmpty();
  }

  /** The Python client would encode the bytes as JSON. */
  @Test
  void shouldNameAMediaTypeForUploads() {
    assertNoSchema(
        "List application/octet-stream before */*.",
        (name, body) ->
            name.equals("requestBody")
                && body.path("content").has("*/*")
                && body.get("content").size() == 1);
  }

  @Test
  void shouldDeclareLargeNumbersAs64BitIntegers() {
    assertNoSchema(
        "Use type: integer with format: int64. The default has 32 bits.",
        (name, schema) ->
            isLargeNumber(name, schema) && !schema.path("format").asText().equals("int64"));
  }

  private static boolean isLargeNumber(String name, JsonNode schema) {
    return schema.has("maximum")
        ? schema.get("maximum").longValue() > Integer.MAX_VALUE
        : schema.has("type") && name.matches("(.*_)?(seq|bytes|size)|(last_)?rev");
  }

  /** Generated clients reject an unlisted value, and the API tests see only some roles. */
  @Test
  void shouldListEveryServerRole() {
    assertThat(specification.at("/components/schemas/Process/properties/roles/items/enum"))
        .map(JsonNode::textValue)
        .containsExactlyElementsOf(Stream.of(ServerRole.values()).map(ApiJson::wireName).toList());
  }

  /** The predicate receives the name of the field or parameter, and its schema. */
  private void assertNoSchema(String advice, BiPredicate<String, JsonNode> isFaulty) {
    assertThat(find("", "", specification.at(""), isFaulty)).as(advice).isEmpty();
  }

  private static List<String> find(
      String path, String name, JsonNode node, BiPredicate<String, JsonNode> isFaulty) {
    // The generator ignores the siblings of a reference.
    if (node.has("$ref") || name.equals("examples")) {
      return List.of();
    }
    List<String> paths = new ArrayList<>();
    if (isFaulty.test(name, node)) {
      paths.add(path);
    }
    if (node.isArray()) {
      node.forEach(item -> paths.addAll(find(path, name, item, isFaulty)));
    }
    for (Map.Entry<String, JsonNode> child : node.properties()) {
      String key =
          child.getKey().equals("schema") ? node.path("name").asText("schema") : child.getKey();
      paths.addAll(find(path + "/" + key, key, child.getValue(), isFaulty));
    }
    return paths;
  }
}
