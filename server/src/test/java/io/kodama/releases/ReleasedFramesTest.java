package io.kodama.releases;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.docs.Description;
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

  private final Description description = Description.open("asyncapi.yaml");

  @Test
  void shouldStillReadAndWriteEveryFrame() {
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
    frames.put("the end", FieldLines.list("close codes", codes));

    ReleaseList.assertKept("frames.txt", frames, new FieldLines());
  }

  private void add(SortedMap<String, List<String>> frames, JsonNode reference, boolean fromClient) {
    JsonNode payload = description.resolve(reference).get("payload");
    List<String> lines = new ArrayList<>();
    for (Field field : new Fields(description, fromClient).of(payload)) {
      lines.add(fromClient ? FieldLines.takes(field) : FieldLines.gives(field));
    }
    String type = lines.stream().filter(line -> line.contains(" type: ")).findFirst().orElseThrow();
    frames.put(
        (fromClient ? "client " : "server ") + type.substring(type.lastIndexOf(' ') + 1), lines);
  }
}
