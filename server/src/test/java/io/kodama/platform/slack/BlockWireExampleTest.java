package io.kodama.platform.slack;

import static io.kodama.platform.slack.TestJson.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.Fuzz;
import io.kodama.docs.ApiSpecification;
import io.kodama.docs.WireExamples;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the example of the block model in {@code docs/wire}, and imports of that model. */
class BlockWireExampleTest {
  private static final ApiSpecification API = ApiSpecification.strict("openapi.yaml");
  private static final JsonNode SCHEMA = API.at("/components/schemas/Message/properties/blocks");
  private static final JsonNode EXAMPLE =
      WireExamples.of("server-frames.json")
          .filter(example -> example.path("case").asText().endsWith("every field of blocks"))
          .findFirst()
          .orElseThrow()
          .at("/frame/blocks");

  static void assertMatchesSchema(JsonNode blocks) {
    assertThat(API.validate(SCHEMA, blocks)).as("%s", blocks).isEmpty();
  }

  /** Replaces or removes the value of a random field. */
  static <T extends JsonNode> T mutate(T original, Random random) {
    T copy = original.deepCopy();
    ObjectNode object =
        (ObjectNode)
            Fuzz.pick(
                random,
                descendants(copy).filter(node -> node.isObject() && !node.isEmpty()).toList());
    String field = Fuzz.pick(random, object.propertyStream().map(Map.Entry::getKey).toList());
    JsonNode values = json("[null, true, -1, 0.5, '', ' ', 'javascript:x', [], [null], [[]], {}]");
    if (random.nextInt(8) == 0) {
      object.remove(field);
    } else {
      object.set(field, values.get(random.nextInt(values.size())));
    }
    return copy;
  }

  private static Stream<JsonNode> descendants(JsonNode node) {
    return Stream.concat(
        Stream.of(node), node.valueStream().flatMap(BlockWireExampleTest::descendants));
  }

  @Test
  void shouldShowEveryField() {
    assertThat(descendants(EXAMPLE).flatMap(JsonNode::propertyStream).map(Map.Entry::getKey))
        .hasSameElementsAs(API.fields(API.at("/components/schemas/Block")));
  }

  @Test
  void shouldImportEverythingButImagePaths() {
    JsonNode expected = EXAMPLE.deepCopy();
    ((ObjectNode) expected.at("/2/elements/0")).retain("type", "alt");

    assertThat(ImportedBlocks.sanitize(EXAMPLE)).contains(expected.toString());
  }

  @Test
  void shouldImportOnlyValidBlocksWithSafeUrls() {
    Fuzz.forEachSeed(
        random ->
            ImportedBlocks.sanitize(mutate(EXAMPLE, random))
                .map(TestJson::json)
                .ifPresent(
                    blocks -> {
                      assertMatchesSchema(blocks);
                      assertThat(blocks.findValuesAsText("url"))
                          .allMatch(url -> url.startsWith("https://"));
                    }));
  }
}
