package io.kodama.app.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.rest.ApiException;
import io.kodama.docs.ApiSpecification;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Checks that the OpenAPI specification is self-consistent and matches the server's error codes.
 */
class OpenApiTest {

  private final ApiSpecification description = ApiSpecification.strict("openapi.yaml");

  @Test
  void shouldResolveAllReferences() {
    assertThat(description.references()).hasSizeGreaterThan(50);
    for (String reference : description.references()) {
      JsonNode target = description.at(reference.substring(reference.indexOf('#') + 1));
      assertThat(target.isMissingNode()).as(reference).isFalse();
    }
  }

  @Test
  void shouldDescribeEachDeprecatedAliasLikeItsReplacement() {
    var aliases = new OpenApiValidator().deprecatedAliases();

    assertThat(aliases).isNotEmpty();
    aliases.forEach(
        (alias, replacement) -> {
          for (String part : List.of("/requestBody", "/responses", "/security", "/parameters")) {
            assertThat(description.at(alias.pointer() + part))
                .as(alias.name() + part)
                .isEqualTo(description.at(replacement.pointer() + part));
          }
        });
  }

  /** Generated Go clients name the constructor of a type {@code X} {@code NewX}. */
  @Test
  void shouldAvoidSchemaNamesThatClashWithGoConstructors() {
    Set<String> names = new HashSet<>();
    Set<String> builders = new HashSet<>();
    for (var schema : description.at("/components/schemas").properties()) {
      names.add(schema.getKey());
      if (!schema.getValue().path("type").asText().equals("string")) {
        builders.add("New" + schema.getKey());
      }
    }

    assertThat(builders).hasSizeGreaterThan(50).doesNotContainAnyElementsOf(names);
  }

  @Test
  void shouldHaveExamplesThatMatchTheirSchemas() {
    List<JsonNode> described = new ArrayList<>();
    collect(description.at(""), described);
    int examples = 0;
    for (JsonNode content : described) {
      for (JsonNode example : content.get("examples")) {
        JsonNode value = description.resolve(example).get("value");
        assertThat(description.validate(content.get("schema"), value))
            .as(value.toString())
            .isEmpty();
        examples++;
      }
    }
    assertThat(examples).isGreaterThan(40);
  }

  private static void collect(JsonNode node, List<JsonNode> found) {
    if (node.has("examples") && node.has("schema")) {
      found.add(node);
    }
    node.forEach(child -> collect(child, found));
  }

  @Test
  void shouldHaveExampleForEachRequestBody() {
    description
        .at("/paths")
        .forEach(
            path ->
                path.forEach(
                    operation -> {
                      JsonNode content = operation.at("/requestBody/content/application~1json");
                      if (!content.isMissingNode()) {
                        assertThat(content.has("examples"))
                            .as(operation.get("operationId").textValue())
                            .isTrue();
                      }
                    }));
  }

  @Test
  void shouldDocumentEveryErrorCodeWithItsStatus() {
    Set<String> described = new HashSet<>();
    description
        .at("/components/schemas/Problem/properties/code/enum")
        .forEach(code -> described.add(code.textValue()));
    Set<String> withStatus = new HashSet<>();
    for (JsonNode response : description.at("/components/responses")) {
      JsonNode properties = response.at("/content/application~1problem+json/schema/properties");
      JsonNode code = properties.get("code");
      int status = properties.get("status").get("const").intValue();
      if (code.has("const")) {
        withStatus.add(code.get("const").textValue() + " " + status);
      } else {
        code.get("enum").forEach(word -> withStatus.add(word.textValue() + " " + status));
      }
    }
    List<ApiException.Code> codes = Arrays.asList(ApiException.Code.values());

    assertThat(described)
        .containsExactlyInAnyOrderElementsOf(
            codes.stream().map(ApiException.Code::wireName).toList());
    assertThat(withStatus)
        .containsExactlyInAnyOrderElementsOf(
            codes.stream().map(code -> code.wireName() + " " + code.status()).toList());
    String prose = description.at("/info/description").textValue();
    assertThat(codes)
        .allSatisfy(
            code ->
                assertThat(prose)
                    .contains("| " + code.status() + " | `" + code.wireName() + "` |"));
  }
}
