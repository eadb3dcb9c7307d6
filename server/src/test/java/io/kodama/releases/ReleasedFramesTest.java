package io.kodama.releases;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.docs.ApiSpecification;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Checks that the frames of every release are still read and written. It compares the
 * specification, which {@code AsyncApiTest} verifies against the server.
 */
class ReleasedFramesTest {

  private final ApiSpecification description = ApiSpecification.lenient("asyncapi.yaml");

  @Test
  void shouldKeepAllReleasedFrames() {
    SortedMap<String, List<String>> frames = new TreeMap<>();
    for (JsonNode operation : description.at("/operations")) {
      boolean fromClient = operation.get("action").textValue().equals("receive");
      for (JsonNode reference : operation.get("messages")) {
        add(frames, reference, fromClient);
      }
      for (JsonNode reference : operation.path("reply").path("messages")) {
        add(frames, reference, false);
      }
    }
    Set<String> codes = new TreeSet<>();
    description.at("/info/x-close-codes").forEach(code -> codes.add(code.asText()));
    frames.put("the end", FieldCompatibility.list("close codes", codes));

    CompatibilityList.assertCompatible("frames.txt", frames, new FieldCompatibility());
  }

  private void add(SortedMap<String, List<String>> frames, JsonNode reference, boolean fromClient) {
    JsonNode payload = description.resolve(reference).get("payload");
    List<String> lines = new ArrayList<>();
    for (SchemaField field : new SchemaFieldExtractor(description, fromClient).of(payload)) {
      lines.add(
          fromClient
              ? FieldCompatibility.requestLine(field)
              : FieldCompatibility.responseLine(field));
    }
    String type = lines.stream().filter(line -> line.contains(" type: ")).findFirst().orElseThrow();
    frames.put(
        (fromClient ? "client " : "server ") + type.substring(type.lastIndexOf(' ') + 1), lines);
  }
}
