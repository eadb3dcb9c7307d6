package io.kodama.docs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The examples in {@code docs/wire}, against which the server and every client are tested. */
public final class WireExamples {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Path FOLDER = Path.of("..", "docs", "wire");

  private WireExamples() {}

  /** Returns the cases in a file. */
  public static Stream<JsonNode> of(String file) {
    try {
      JsonNode cases = JSON.readTree(FOLDER.resolve(file).toFile());
      return StreamSupport.stream(cases.spliterator(), false);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the names of all fields in a value, including nested ones. */
  public static Set<String> fields(JsonNode value) {
    Set<String> names = new TreeSet<>();
    value.fieldNames().forEachRemaining(names::add);
    // BlockWireExampleTest covers the fields of blocks.
    JsonNode rest =
        value.path("blocks").isArray() ? value.<ObjectNode>deepCopy().without("blocks") : value;
    rest.forEach(child -> names.addAll(fields(child)));
    return names;
  }
}
