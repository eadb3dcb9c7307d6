package io.kodama.feature.scim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.Fuzz;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Property tests of filters and PATCH. */
class ScimParserTest {

  private static final List<String> TOKENS =
      List.of(
          "emails",
          "emails[type eq \"work\"]",
          "name",
          ".value",
          ".givenName",
          "active",
          "manager",
          ScimSchema.ENTERPRISE.name(),
          ":",
          ".",
          "[",
          "]",
          "(",
          ")",
          " eq ",
          " eq true",
          " and ",
          "\"",
          "\\",
          "森");
  private static final List<String> VALUES =
      List.of(
          "null",
          "true",
          "1.5",
          "\"a\"",
          "[]",
          "[null]",
          "{}",
          "[{\"value\":\"a\",\"primary\":true}]",
          "{\"name.givenName\":\"a\"}");

  private final Random random = new Random(7644);

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private String expression() {
    return Stream.generate(() -> pick(TOKENS))
        .limit(random.nextInt(5))
        .collect(Collectors.joining());
  }

  @Test
  void shouldKeepQuotedTextAsText() {
    for (int i = 0; i < 1_000; i++) {
      ObjectNode expected = JsonNodeFactory.instance.objectNode().put("externalId", expression());
      assertThat(ScimParser.filter(ScimSchema.USER, "externalId eq " + expected.get("externalId")))
          .containsExactly(expected);
    }
  }

  @Test
  void shouldParseOrRejectAnyFilter() {
    for (int i = 0; i < 5_000; i++) {
      try {
        assertThat(ScimParser.filter(ScimSchema.USER, expression())).isNotEmpty();
      } catch (ScimException e) {
        assertThat(e.scimType).isEqualTo("invalidFilter");
      }
    }
  }

  @Test
  void shouldKeepResourceValidOrRejectAnyPatch() {
    ObjectNode resource = JsonNodeFactory.instance.objectNode();
    for (int i = 0; i < 10_000; i++) {
      ObjectNode request = resource.objectNode();
      request
          .putArray("Operations")
          .addObject()
          .put("op", pick(List.of("add", "Replace", "remove")))
          .put("path", expression())
          .set("value", ScimJson.parse(pick(VALUES)));
      try {
        resource = ScimPatch.apply(ScimSchema.USER, resource, request);
      } catch (ScimException e) {
        assertThat(e.status).isEqualTo(400);
      }
      assertThat(ScimSchema.USER.normalize(resource)).isEqualTo(resource);
    }
  }

  @Test
  void shouldParseTheLongestFiltersWithABoundedStack() {
    Fuzz.forEachRepetition(
        List.of("(", "emails[", "active eq true and ", "\\\"", " "),
        1_980,
        text -> {
          for (String filter : List.of(text, "title eq \"" + text)) {
            assertThatThrownBy(() -> ScimParser.filter(ScimSchema.USER, filter))
                .isInstanceOf(ScimException.class);
          }
        });
  }
}
