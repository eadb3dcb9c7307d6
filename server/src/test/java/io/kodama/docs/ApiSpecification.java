package io.kodama.docs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Error;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.serialization.NodeReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/**
 * An API specification in {@code docs/}. Exposes its YAML as JSON and validates values against its
 * schemas (JSON Schema 2020-12, as used by OpenAPI 3.1 and AsyncAPI 3.0). Thread-safe.
 */
public final class ApiSpecification {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Path FOLDER = Path.of("..", "docs");
  private static final String OPENAPI = "openapi.yaml";
  private static final String SCHEMAS = "/components/schemas";

  // Parsing takes about a second, so all tests share the result and must not change its nodes.
  private static final Map<String, JsonNode> FILES = new ConcurrentHashMap<>();
  private static final Map<String, ApiSpecification> LENIENT = new ConcurrentHashMap<>();
  private static final Map<String, ApiSpecification> STRICT = new ConcurrentHashMap<>();

  private final JsonNode root;
  private final SchemaRegistry schemas;
  private final Map<JsonNode, Schema> compiled = new ConcurrentHashMap<>();

  private ApiSpecification(JsonNode root, String address) {
    this.root = root;
    this.schemas =
        SchemaRegistry.withDefaultDialect(
            SpecificationVersion.DRAFT_2020_12,
            registry ->
                registry.nodeReader(new JsonReader()).schemas(Map.of(address, root.toString())));
  }

  /** Reads JSON only, because the library's YAML support needs a parser that nothing else uses. */
  private static final class JsonReader implements NodeReader {
    @Override
    public JsonNode readTree(String content, InputFormat format) throws IOException {
      return JSON.readTree(content);
    }

    @Override
    public JsonNode readTree(InputStream content, InputFormat format) throws IOException {
      return JSON.readTree(content);
    }
  }

  /**
   * Loads the specification as written, allowing undocumented fields. Use it for what clients send.
   */
  public static ApiSpecification lenient(String file) {
    String address = address(file);
    return LENIENT.computeIfAbsent(
        file, _ -> new ApiSpecification(absolute(withSharedSchemas(file), address), address));
  }

  /** Loads the specification and forbids undocumented fields. Use it for what the server sends. */
  public static ApiSpecification strict(String file) {
    String address = address(file);
    return STRICT.computeIfAbsent(
        file,
        _ ->
            new ApiSpecification(
                forbidAdditionalProperties(lenient(file).root.deepCopy()), address));
  }

  /** Returns the node at a JSON pointer, following references. */
  public JsonNode at(String pointer) {
    return resolve(root.at(pointer));
  }

  /** Returns the node, or its target if it is a reference. */
  public JsonNode resolve(JsonNode part) {
    if (!part.has("$ref") || part.size() > 1) {
      return part;
    }
    return resolve(target(part));
  }

  private JsonNode target(JsonNode part) {
    String reference = part.get("$ref").textValue();
    JsonNode target = root.at(reference.substring(reference.indexOf('#') + 1));
    if (target.isMissingNode()) {
      throw new AssertionError("nothing is at " + reference);
    }
    return target;
  }

  /**
   * Validates a value against a schema of this specification. Returns the errors, or an empty list.
   */
  public List<String> validate(JsonNode schema, JsonNode value) {
    return compiled.computeIfAbsent(schema, schemas::getSchema).validate(value).stream()
        .map(Error::toString)
        .toList();
  }

  /** Returns the names of all fields in a schema, including nested ones. */
  public Set<String> fields(JsonNode schema) {
    Set<String> names = new TreeSet<>();
    JsonNode resolved = schema.has("$ref") ? target(schema) : schema;
    for (Map.Entry<String, JsonNode> field : resolved.path("properties").properties()) {
      names.add(field.getKey());
      // An included part is the body of another operation, whose examples cover its fields.
      if (!field.getKey().equals("included")) {
        names.addAll(fields(field.getValue()));
      }
    }
    resolved.path("oneOf").forEach(one -> names.addAll(fields(one)));
    // Blocks are recursive, and one example covers their fields: see BlockWireExampleTest.
    if (resolved.has("items") && !resolved.at("/items/$ref").asText().endsWith("/Block")) {
      names.addAll(fields(resolved.get("items")));
    }
    return names;
  }

  /** Returns every reference in the specification. */
  public Set<String> references() {
    Set<String> references = new TreeSet<>();
    root.findValuesAsText("$ref").forEach(references::add);
    return references;
  }

  private static String address(String file) {
    return "https://kodama.invalid/" + file;
  }

  /** Reads a specification, and adds the schemas of {@code openapi.yaml}, to which it can refer. */
  private static JsonNode withSharedSchemas(String file) {
    JsonNode root = FILES.computeIfAbsent(file, ApiSpecification::read).deepCopy();
    if (file.equals(OPENAPI)) {
      return root;
    }
    ObjectNode schemas = root.withObject(SCHEMAS);
    for (String reference : root.findValuesAsText("$ref")) {
      if (reference.startsWith("#") && root.at(reference.substring(1)).isMissingNode()) {
        throw new AssertionError("nothing is at " + reference);
      }
    }
    for (Map.Entry<String, JsonNode> shared :
        FILES.computeIfAbsent(OPENAPI, ApiSpecification::read).at(SCHEMAS).properties()) {
      if (schemas.replace(shared.getKey(), shared.getValue().deepCopy()) != null) {
        throw new AssertionError(
            shared.getKey() + " is defined twice. Refer to the schema in " + OPENAPI);
      }
    }
    return root;
  }

  private static JsonNode read(String file) {
    LoaderOptions options = new LoaderOptions();
    options.setAllowDuplicateKeys(false);
    try (Reader reader = Files.newBufferedReader(FOLDER.resolve(file))) {
      Object yaml = new Yaml(new SafeConstructor(options)).load(reader);
      // The prefix x- hides a keyword where client generators fail on it. Tests still enforce it.
      return JSON.readTree(
          JSON.writeValueAsString(yaml).replaceAll("\"x-(pattern|const|properties)\":", "\"$1\":"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Makes references absolute so that a schema can be compiled on its own. */
  private static JsonNode absolute(JsonNode node, String address) {
    String reference = node.path("$ref").asText().replace(OPENAPI + "#", "#");
    if (node instanceof ObjectNode object && reference.startsWith("#")) {
      object.put("$ref", address + reference);
    }
    node.forEach(child -> absolute(child, address));
    return node;
  }

  /**
   * Forbids additional properties, except in a schema next to a reference, which only narrows its
   * target and does not list all fields.
   */
  private static JsonNode forbidAdditionalProperties(JsonNode node) {
    List<JsonNode> children = new ArrayList<>();
    node.forEach(children::add);
    if (node instanceof ObjectNode object
        && object.path("properties").isObject()
        && !object.has("additionalProperties")
        && !object.has("$ref")) {
      object.put("additionalProperties", false);
    }
    children.forEach(ApiSpecification::forbidAdditionalProperties);
    return node;
  }
}
