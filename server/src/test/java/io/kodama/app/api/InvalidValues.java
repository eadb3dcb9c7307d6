package io.kodama.app.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.docs.ApiSpecification;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Derives invalid values from the schemas of the OpenAPI description. */
record InvalidValues(ApiSpecification specification) {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
  private static final String MALFORMED = "not valid!";

  /** A larger value exceeds the size of a request, whose error cannot name a field. */
  private static final int MAX_SIZE = 100_000;

  private static final int MAX_ITEMS = 10_000;

  /** The strings whose format only their description states. */
  private static final Set<String> FORMATTED =
      Set.of(
          "Upload-Metadata",
          "action",
          "cursor",
          "email",
          "emails",
          "exclude",
          "expires_at",
          "include",
          "language",
          "messages",
          "ranges",
          "remind_at",
          "time_zone",
          "until",
          "url");

  /**
   * A value with one invalid part.
   *
   * @param path the names of the fields that lead to that part
   * @param part a missing node for an omitted field
   */
  record Variant(List<String> path, JsonNode part, JsonNode whole) {}

  /** Returns invalid replacements of a valid value, and of each field or item within it. */
  List<Variant> of(JsonNode schema, JsonNode valid, List<String> path) {
    ObjectNode rules = flatten(schema);
    List<Variant> variants = new ArrayList<>();
    if (!path.isEmpty()) {
      replacements(schema, path.getLast())
          .forEach(value -> variants.add(new Variant(path, value, value)));
    }
    if (valid instanceof ObjectNode object) {
      for (Map.Entry<String, JsonNode> field : rules.path("properties").properties()) {
        List<String> inner = Stream.concat(path.stream(), Stream.of(field.getKey())).toList();
        variants.addAll(ofField(object, field.getKey(), field.getValue(), inner));
        if (contains(rules.path("required"), field.getKey())) {
          variants.add(
              new Variant(inner, JSON.missingNode(), object.deepCopy().without(field.getKey())));
        }
      }
      if (rules.path("additionalProperties").isObject()) {
        String key = object.isEmpty() ? "1" : object.fieldNames().next();
        variants.addAll(ofField(object, key, rules.get("additionalProperties"), path));
      }
    } else if (valid instanceof ArrayNode array && rules.has("items")) {
      JsonNode items = rules.get("items");
      ArrayNode filled = array.isEmpty() ? JSON.arrayNode().add(sample(items, 0)) : array;
      List<Variant> inner = new ArrayList<>(of(items, filled.get(0), path));
      if (isInvalid(items, JSON.nullNode())) {
        inner.add(new Variant(path, JSON.nullNode(), JSON.nullNode()));
      }
      for (Variant variant : inner) {
        ArrayNode whole = filled.deepCopy();
        whole.set(0, variant.whole());
        variants.add(new Variant(variant.path(), variant.part(), whole));
      }
    }
    return variants;
  }

  private List<Variant> ofField(ObjectNode parent, String key, JsonNode schema, List<String> path) {
    JsonNode valid = parent.hasNonNull(key) ? parent.get(key) : sample(schema, 0);
    return of(schema, valid, path).stream()
        .map(one -> new Variant(one.path(), one.part(), parent.deepCopy().set(key, one.whole())))
        .toList();
  }

  /** Returns invalid texts for a query or header parameter. */
  List<String> ofParameter(JsonNode schema, String name) {
    ObjectNode rules = flatten(schema);
    boolean isText = !is(rules, "integer") && !is(rules, "boolean");
    Stream<String> values =
        replacements(schema, name).stream()
            .filter(value -> isText ? value.isTextual() : value.isNumber())
            .map(JsonNode::asText);
    return (isText ? values : Stream.concat(values, Stream.of("", MALFORMED))).toList();
  }

  private List<JsonNode> replacements(JsonNode schema, String name) {
    ObjectNode rules = flatten(schema);
    List<JsonNode> candidates =
        new ArrayList<>(List.of(JSON.booleanNode(true), JSON.numberNode(1.5), JSON.objectNode()));
    Stream.of("", "7", MALFORMED, rules.at("/enum/0").asText().toUpperCase(Locale.ROOT))
        .forEach(text -> candidates.add(JSON.textNode(text)));
    if (rules.has("minimum")) {
      candidates.add(JSON.numberNode(rules.get("minimum").asLong() - 1));
    }
    if (rules.has("maximum")) {
      candidates.add(JSON.numberNode(rules.get("maximum").bigIntegerValue().add(BigInteger.ONE)));
    }
    if (rules.path("maxLength").asInt(MAX_SIZE) < MAX_SIZE) {
      candidates.add(JSON.textNode("a".repeat(rules.get("maxLength").asInt() + 1)));
    }
    if (rules.has("items")) {
      candidates.add(items(rules, Math.max(0, rules.path("minItems").asInt() - 1)));
      if (rules.path("maxItems").asInt(MAX_SIZE) <= MAX_ITEMS) {
        candidates.add(items(rules, rules.get("maxItems").asInt() + 1));
      }
    }
    candidates.removeIf(value -> !isInvalid(schema, value));
    // The validator does not check formats, or the conventions of the introduction.
    if (is(rules, "integer")) {
      candidates.add(JSON.numberNode(BigInteger.TWO.pow(64)));
    } else if (is(rules, "string")) {
      candidates.add(JSON.textNode("a\0"));
      if (rules.has("format") || FORMATTED.contains(name)) {
        candidates.add(JSON.textNode(MALFORMED));
      }
      if (rules.path("format").asText().equals("date-time")) {
        Stream.of("", "2030-01-01", "2030-13-01T00:00:00Z")
            .forEach(text -> candidates.add(JSON.textNode(text)));
      }
    }
    return candidates.stream().distinct().toList();
  }

  private boolean isInvalid(JsonNode schema, JsonNode value) {
    return !specification.validate(schema, value).isEmpty();
  }

  private ArrayNode items(JsonNode rules, int count) {
    ArrayNode items = JSON.arrayNode();
    for (int i = 0; i < count; i++) {
      items.add(sample(rules.get("items"), i));
    }
    return items;
  }

  /** Returns a plausible value. Where the schema allows it, each index has another one. */
  JsonNode sample(JsonNode schema, int index) {
    ObjectNode rules = flatten(schema);
    if (rules.has("enum")) {
      return rules.at("/enum/0");
    }
    if (rules.has("examples")) {
      return rules.at("/examples/0");
    }
    if (is(rules, "object")) {
      ObjectNode object = JSON.objectNode();
      for (JsonNode name : rules.path("required")) {
        object.set(name.asText(), sample(rules.path("properties").path(name.asText()), index));
      }
      return object;
    }
    if (is(rules, "array")) {
      return items(rules, rules.path("minItems").asInt());
    }
    if (is(rules, "integer")) {
      return JSON.numberNode(rules.path("minimum").asLong() + index);
    }
    return is(rules, "boolean") ? JSON.booleanNode(false) : JSON.textNode("" + (index + 1));
  }

  private static boolean is(JsonNode rules, String type) {
    return rules.path("type").asText().equals(type) || contains(rules.path("type"), type);
  }

  private static boolean contains(JsonNode array, String text) {
    return array.valueStream().anyMatch(item -> item.asText().equals(text));
  }

  /** Merges a schema with its reference and its alternatives other than null. */
  private ObjectNode flatten(JsonNode schema) {
    ObjectNode merged = JSON.objectNode();
    List<JsonNode> parts = new ArrayList<>();
    if (schema.has("$ref")) {
      parts.add(flatten(specification.at(schema.get("$ref").asText().replaceFirst(".*#", ""))));
    }
    Stream.of("allOf", "oneOf", "anyOf")
        .flatMap(keyword -> schema.path(keyword).valueStream())
        .filter(part -> !part.path("type").asText().equals("null"))
        .forEach(part -> parts.add(flatten(part)));
    parts.add(schema);
    for (JsonNode part : parts) {
      for (Map.Entry<String, JsonNode> rule : part.properties()) {
        if (rule.getKey().equals("properties")) {
          merged.withObjectProperty("properties").setAll((ObjectNode) rule.getValue());
        } else {
          merged.set(rule.getKey(), rule.getValue());
        }
      }
    }
    return merged;
  }
}
