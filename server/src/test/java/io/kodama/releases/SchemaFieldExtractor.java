package io.kodama.releases;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.docs.ApiSpecification;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Extracts the fields that a schema allows, including nested ones. */
final class SchemaFieldExtractor {

  private final ApiSpecification description;

  /** Whether to include bounds and defaults, which matter for what a client sends. */
  private final boolean isRequest;

  /** The item schemas that are being expanded. A recursive one is expanded once. */
  private final Set<JsonNode> openArrays = new HashSet<>();

  SchemaFieldExtractor(ApiSpecification description, boolean isRequest) {
    this.description = description;
    this.isRequest = isRequest;
  }

  /** Returns the fields sorted by name. */
  List<SchemaField> of(JsonNode schema) {
    return List.copyOf(within("", schema).values());
  }

  /** Returns the field for a standalone value, such as a parameter. */
  SchemaField named(String name, boolean optional, JsonNode schema) {
    Set<String> types = new TreeSet<>();
    Set<String> values = new TreeSet<>();
    Long max = null;
    for (JsonNode part : alternatives(schema)) {
      types.addAll(types(part));
      part.path("enum").forEach(value -> values.add(value.asText()));
      if (part.has("const")) {
        values.add(part.get("const").asText());
      }
      for (String bound : List.of("maximum", "maxLength", "maxItems")) {
        max = part.has(bound) ? Long.valueOf(part.get(bound).longValue()) : max;
      }
    }
    String defaultValue = schema.has("default") ? schema.get("default").toString() : null;
    return new SchemaField(
        name, optional, types, values, isRequest ? max : null, isRequest ? defaultValue : null);
  }

  private SortedMap<String, SchemaField> within(String place, JsonNode schema) {
    SortedMap<String, SchemaField> fields = new TreeMap<>();
    List<SortedMap<String, SchemaField>> all = new ArrayList<>();
    for (JsonNode part : alternatives(schema)) {
      if (!types(part).equals(Set.of("null"))) {
        all.add(direct(place, part));
      }
    }
    all.forEach(one -> one.forEach((name, field) -> fields.merge(name, field, SchemaField::merge)));
    for (String name : List.copyOf(fields.keySet())) {
      if (!all.stream().allMatch(one -> one.containsKey(name))) {
        fields.computeIfPresent(name, (n, field) -> field.asOptional());
      }
    }
    return fields;
  }

  private SortedMap<String, SchemaField> direct(String place, JsonNode schema) {
    SortedMap<String, SchemaField> fields = new TreeMap<>();
    Set<String> required = new HashSet<>();
    schema.path("required").forEach(name -> required.add(name.textValue()));
    schema
        .path("properties")
        .properties()
        .forEach(
            property -> {
              String name = place + property.getKey();
              fields.put(
                  name, named(name, !required.contains(property.getKey()), property.getValue()));
              fields.putAll(below(name, property.getValue()));
            });
    if (schema.path("additionalProperties").isObject()) {
      fields.put(place + "*", named(place + "*", true, schema.get("additionalProperties")));
      fields.putAll(below(place + "*", schema.get("additionalProperties")));
    }
    return fields;
  }

  private SortedMap<String, SchemaField> below(String name, JsonNode schema) {
    SortedMap<String, SchemaField> fields = within(name + ".", schema);
    for (JsonNode part : alternatives(schema)) {
      if (part.has("items")) {
        fields.put(name + "[]", named(name + "[]", false, part.get("items")));
        if (openArrays.add(part.get("items"))) {
          fields.putAll(below(name + "[]", part.get("items")));
          openArrays.remove(part.get("items"));
        }
      }
    }
    return fields;
  }

  /** Returns the alternatives of a schema, following references. */
  private List<JsonNode> alternatives(JsonNode schema) {
    List<JsonNode> parts = new ArrayList<>();
    if (schema.has("$ref")) {
      String reference = schema.get("$ref").textValue();
      parts.addAll(alternatives(description.at(reference.substring(reference.indexOf('#') + 1))));
    } else if (schema.has("oneOf")) {
      schema.get("oneOf").forEach(part -> parts.addAll(alternatives(part)));
    } else {
      parts.add(schema);
    }
    return parts;
  }

  private static Set<String> types(JsonNode schema) {
    Set<String> types = new TreeSet<>();
    JsonNode type = schema.path("type");
    if (type.isArray()) {
      type.forEach(one -> types.add(one.textValue()));
    } else if (type.isTextual()) {
      types.add(type.textValue());
    } else if (schema.has("const")) {
      types.add(schema.get("const").isBoolean() ? "boolean" : "string");
    } else {
      types.add(schema.has("properties") ? "object" : "string");
    }
    return types;
  }
}
