package io.kodama.feature.integrations.bots;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.kodama.core.rest.ApiException;
import io.kodama.platform.runtime.Json;
import java.io.StringReader;
import java.util.List;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Parses pasted JSON or YAML into a bounded tree. YAML scalars stay text, and tags create no
 * objects.
 */
final class ManifestParser {
  static final int MAX_LENGTH = 100_000;
  private static final int MAX_DEPTH = 32;

  private static final ObjectMapper JSON =
      Json.mapper()
          .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_TRAILING_COMMA)
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();
  private static final Pattern INDENT = Pattern.compile("(?m)^\\h++");
  private static final Pattern SPACE_INDENT = Pattern.compile("(?m)^ ++[^\\s#]");
  private static final Pattern WRAPPING =
      Pattern.compile("\\A\uFEFF|(?m:^```\\w*+\\h*+$)|(?<!\\h)\\h++(?m:$)");

  /**
   * Characters and nodes that the tree may still use. An alias counts each time that it is used.
   */
  private int budget = 2 * MAX_LENGTH;

  private ManifestParser() {}

  /**
   * @throws ApiException if the text is malformed or exceeds a limit
   */
  static JsonNode parse(String pasted) {
    if (pasted.length() > MAX_LENGTH) {
      throw ApiException.invalid("manifest must have at most %d characters".formatted(MAX_LENGTH));
    }
    String text = normalize(pasted);
    String start = text.stripLeading();
    return start.startsWith("{") || start.startsWith("/") ? parseJson(text) : parseYaml(text);
  }

  /** Undoes what editors and web pages add, and keeps the line numbers. */
  private static String normalize(String pasted) {
    String text = WRAPPING.matcher(pasted.replace("\r\n", "\n").replace('\r', '\n')).replaceAll("");
    // Among lines that are indented with spaces, the width of a tab is unknown, so YAML reports it.
    String tab = SPACE_INDENT.matcher(text).find() ? "\t" : "  ";
    return INDENT
        .matcher(text)
        .replaceAll(
            indent ->
                indent.group().replace("\t", tab).replace("\u3000", "  ").replace('\u00A0', ' '))
        .replace(":\u00A0", ": ")
        .replace("-\u00A0", "- ")
        .replace(":\t", ": ")
        .replace("-\t", "- ");
  }

  private static JsonNode parseJson(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      JsonLocation at = e.getLocation();
      throw at == null
          ? tooComplex()
          : malformed(
              "JSON",
              at.getLineNr(),
              e.getOriginalMessage().split(" \\((for|start marker) ", 2)[0]);
    }
  }

  private static JsonNode parseYaml(String text) {
    LoaderOptions options = new LoaderOptions();
    options.setNestingDepthLimit(MAX_DEPTH);
    try {
      // An unquoted template variable would start a mapping.
      Node root = new Yaml(options).compose(new StringReader(text.replace(": {{", ": ${{")));
      return root == null ? NullNode.getInstance() : new ManifestParser().toJson(root, 0);
    } catch (MarkedYAMLException e) {
      throw malformed("YAML", e.getProblemMark().getLine() + 1, e.getProblem());
    } catch (YAMLException
        | IllegalArgumentException
        | IndexOutOfBoundsException
            e) { // SnakeYAML throws the latter for bad escapes and surrogates
      throw ApiException.invalid(
          "The manifest is not valid YAML: %.200s".formatted(e.getMessage()));
    }
  }

  private JsonNode toJson(Node node, int depth) {
    budget -= 1 + (node instanceof ScalarNode scalar ? scalar.getValue().length() : 0);
    if (budget < 0 || depth > MAX_DEPTH) {
      throw tooComplex();
    }
    return switch (node) {
      case MappingNode mapping -> toObject(mapping, depth + 1);
      case SequenceNode list ->
          JSON.createArrayNode()
              .addAll(list.getValue().stream().map(item -> toJson(item, depth + 1)).toList());
      case ScalarNode scalar when !Tag.NULL.equals(scalar.getTag()) ->
          TextNode.valueOf(scalar.getValue());
      default -> NullNode.getInstance();
    };
  }

  private ObjectNode toObject(MappingNode mapping, int depth) {
    ObjectNode object = JSON.createObjectNode();
    for (NodeTuple field : mapping.getValue()) {
      String key = toJson(field.getKeyNode(), depth).asText();
      if (object.replace(key, toJson(field.getValueNode(), depth)) != null) {
        throw malformed(
            "YAML", field.getKeyNode().getStartMark().getLine() + 1, "duplicate key " + key);
      }
    }
    JsonNode merged = object.path("<<");
    object.remove("<<");
    for (JsonNode defaults : merged.isArray() ? merged : List.of(merged)) {
      defaults.forEachEntry(object::putIfAbsent);
    }
    return object;
  }

  private static ApiException malformed(String format, int line, String problem) {
    return ApiException.invalid(
        "The manifest is not valid %s at line %d: %.200s".formatted(format, line, problem));
  }

  private static ApiException tooComplex() {
    return ApiException.invalid(
        "The manifest is nested too deeply or repeats too much through aliases.");
  }
}
