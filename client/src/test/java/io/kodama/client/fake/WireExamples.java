package io.kodama.client.fake;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Loads the conformance examples in {@code docs/wire}, which every client must pass. */
public final class WireExamples {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Path FOLDER = Path.of("..", "docs", "wire");

  private WireExamples() {}

  /** Returns the examples in a file. */
  public static Stream<JsonNode> of(String file) {
    try {
      JsonNode cases = JSON.readTree(FOLDER.resolve(file).toFile());
      return StreamSupport.stream(cases.spliterator(), false);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the wire text of a frame example. */
  public static String text(JsonNode example) {
    return example.has("text") ? example.get("text").textValue() : example.get("frame").toString();
  }

  /** Returns the frame or frames that an example should parse to. */
  public static JsonNode expected(JsonNode example) {
    return example.has("means") ? example.get("means") : example.get("frame");
  }

  /** Returns a copy without the given fields, at any depth. */
  public static JsonNode without(Set<String> fields, JsonNode value) {
    JsonNode copy = value.deepCopy();
    remove(fields, copy);
    return copy;
  }

  private static void remove(Set<String> fields, JsonNode value) {
    if (value instanceof ObjectNode object) {
      object.remove(fields);
    }
    value.forEach(inner -> remove(fields, inner));
  }

  /**
   * Returns the expected values that are missing or different in the actual value.
   *
   * @param ignoredFields the fields that this client intentionally ignores
   */
  public static List<String> differences(
      JsonNode expected, JsonNode actual, Set<String> ignoredFields) {
    List<String> differences = new ArrayList<>();
    compare("", expected, actual, ignoredFields, differences);
    return differences;
  }

  private static void compare(
      String path,
      JsonNode expected,
      JsonNode actual,
      Set<String> ignoredFields,
      List<String> differences) {
    if (expected instanceof ObjectNode fields) {
      fields
          .properties()
          .forEach(
              field -> {
                if (!ignoredFields.contains(field.getKey())) {
                  String inner = path + "/" + field.getKey();
                  compare(
                      inner,
                      field.getValue(),
                      actual.path(field.getKey()),
                      ignoredFields,
                      differences);
                }
              });
    } else if (expected.isArray() && expected.size() == actual.size()) {
      for (int i = 0; i < expected.size(); i++) {
        compare(path + "/" + i, expected.get(i), actual.get(i), ignoredFields, differences);
      }
    } else if (!same(expected, actual)) {
      differences.add(path + ": " + expected + " was read as " + actual);
    }
  }

  /** Treats an absent field and null as equal. */
  private static boolean same(JsonNode expected, JsonNode actual) {
    return expected.isNull()
        ? actual.isNull() || actual.isMissingNode()
        : expected.asText().equals(actual.asText())
            && expected.getNodeType() == actual.getNodeType();
  }
}
