package io.kodama.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.docs.ApiSpecification;
import io.kodama.docs.WireExamples;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the server reads and writes the example frames in {@code docs/wire}. */
class FrameWireExamplesTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String CLIENT_FRAMES_FILE = "client-frames.json";
  private static final String SERVER_FRAMES_FILE = "server-frames.json";

  /** Loaded once, because each example runs as a separate test. */
  private static final ApiSpecification DESCRIPTION = ApiSpecification.strict("asyncapi.yaml");

  static Stream<JsonNode> clientFrames() {
    return WireExamples.of(CLIENT_FRAMES_FILE);
  }

  /**
   * Returns the examples that the server writes verbatim, without those that clients must only be
   * able to read.
   */
  static Stream<JsonNode> writtenFrames() {
    return WireExamples.of(SERVER_FRAMES_FILE).filter(example -> example.has("frame"));
  }

  @ParameterizedTest
  @MethodSource("clientFrames")
  void shouldParseClientFrame(JsonNode example) throws JsonProcessingException {
    String text =
        example.has("text") ? example.get("text").textValue() : example.get("frame").toString();

    ClientFrame frame = ClientFrameParser.parse(text.getBytes(StandardCharsets.UTF_8));

    if (example.has("refused")) {
      assertThat(frame)
          .isInstanceOfSatisfying(
              ClientFrame.Malformed.class,
              malformed ->
                  assertThat(malformed.clientId())
                      .isEqualTo(example.path("client_id").textValue()));
    } else {
      assertThat(WireJson.write(frame)).isEqualTo(meanings(example).getFirst());
    }
  }

  @ParameterizedTest
  @MethodSource("writtenFrames")
  void shouldWriteServerFrame(JsonNode example) throws IOException {
    JsonNode frame = example.get("frame");

    // Compare as text, because the field order matters too.
    assertThat(JSON.readTree(ExampleFrames.encode(frame)).toString()).isEqualTo(frame.toString());
  }

  private static List<JsonNode> meanings(JsonNode example) {
    JsonNode means = example.path(example.has("means") ? "means" : "frame");
    List<JsonNode> frames = new ArrayList<>();
    if (means.isArray()) {
      means.forEach(frames::add);
    } else if (means.isObject()) {
      frames.add(means);
    }
    return frames;
  }

  /** Returns the field names, except those inside {@code data}, which the application chooses. */
  private static Set<String> protocolFields(JsonNode frame) {
    ObjectNode copy = frame.deepCopy();
    return WireExamples.fields(copy.has("data") ? copy.putNull("data") : copy);
  }

  /** Returns the schemas in {@code asyncapi.yaml} of the frames that one side sends. */
  private static List<JsonNode> frameSchemas(String file) {
    Set<String> names = new TreeSet<>();
    for (JsonNode operation : DESCRIPTION.at("/operations")) {
      boolean received = operation.get("action").textValue().equals("receive");
      String messagesPointer =
          received == file.equals(CLIENT_FRAMES_FILE)
              ? "/messages"
              : received ? "/reply/messages" : "/no";
      for (JsonNode reference : operation.at(messagesPointer)) {
        String pointer = reference.get("$ref").textValue();
        names.add(pointer.substring(pointer.lastIndexOf('/') + 1));
      }
    }
    return names.stream()
        .map(name -> DESCRIPTION.at("/components/messages/" + name + "/payload"))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {CLIENT_FRAMES_FILE, SERVER_FRAMES_FILE})
  void shouldMatchSchemaInEachExample(String file) {
    List<JsonNode> schemas = frameSchemas(file);

    assertThat(WireExamples.of(file).flatMap(example -> meanings(example).stream()))
        .isNotEmpty()
        .allSatisfy(
            frame ->
                assertThat(schemas)
                    .anySatisfy(
                        schema -> assertThat(DESCRIPTION.validate(schema, frame)).isEmpty()));
  }

  @ParameterizedTest
  @ValueSource(strings = {CLIENT_FRAMES_FILE, SERVER_FRAMES_FILE})
  void shouldHaveExampleForEachDocumentedField(String file) {
    for (JsonNode schema : frameSchemas(file)) {
      Set<String> shown = new TreeSet<>();
      WireExamples.of(file)
          .flatMap(example -> meanings(example).stream())
          .filter(frame -> DESCRIPTION.validate(schema, frame).isEmpty())
          .forEach(frame -> shown.addAll(protocolFields(frame)));

      assertThat(shown).as(schema.toString()).isEqualTo(DESCRIPTION.fields(schema));
    }
  }

  @Test
  void shouldHaveExampleForEachFrameType() {
    assertThat(frameSchemas(CLIENT_FRAMES_FILE)).hasSize(ClientFrameTypes.ALL.size());
    assertThat(frameSchemas(SERVER_FRAMES_FILE)).hasSizeGreaterThan(10);
  }
}
