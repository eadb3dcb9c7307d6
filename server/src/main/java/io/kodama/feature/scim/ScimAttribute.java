package io.kodama.feature.scim;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.rest.ApiJson;
import io.kodama.platform.db.SqlValues;
import java.util.List;
import java.util.Optional;

/**
 * The definition of an attribute. A resource and a schema extension are complex attributes that are
 * named by their URN.
 */
record ScimAttribute(String name, Type type, boolean multiValued, List<ScimAttribute> children) {

  /** For the lists of a user, such as email addresses. */
  private static final int MAX_ITEMS = 1_000;

  enum Type {
    STRING,
    BOOLEAN,
    COMPLEX
  }

  /** Attribute names are case-insensitive. */
  Optional<ScimAttribute> child(String childName) {
    return children.stream().filter(child -> child.name.equalsIgnoreCase(childName)).findFirst();
  }

  boolean isCaseExact() {
    return name.equals("externalId");
  }

  /**
   * Validates a value, and returns a copy with canonical names and without nulls and unknown
   * attributes.
   */
  JsonNode normalize(JsonNode value) {
    if (!multiValued) {
      return normalizeOne(value);
    }
    int maxItems = name.equals(ScimMembers.ATTRIBUTE) ? ScimMembers.MAX_PER_REQUEST : MAX_ITEMS;
    if (value.size() > maxItems) {
      throw ScimException.tooLarge(name + " can list at most " + maxItems + " items.");
    }
    ArrayNode items = JsonNodeFactory.instance.arrayNode();
    Iterable<JsonNode> sent = value.isArray() ? value : List.of(value);
    sent.forEach(item -> items.add(normalizeOne(item)));
    return items;
  }

  /** Normalizes a single value. Entra ID sends booleans as {@code "False"}. */
  JsonNode normalizeOne(JsonNode value) {
    String text = value.asText();
    return switch (type) {
      case STRING -> {
        if (!(value.isTextual() || value.isIntegralNumber()) || !ApiJson.isText(text)) {
          throw ScimException.invalidValue(name + " must be a string of valid characters.");
        }
        yield JsonNodeFactory.instance.textNode(text);
      }
      case BOOLEAN -> {
        if (!text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
          throw ScimException.invalidValue(name + " must be true or false.");
        }
        yield JsonNodeFactory.instance.booleanNode(Boolean.parseBoolean(text));
      }
      case COMPLEX -> normalizeObject(value);
    };
  }

  /** A bare string stands for the {@code value} sub-attribute. */
  ObjectNode normalizeObject(JsonNode value) {
    ObjectNode object = ScimJson.smallObject();
    if (value.isTextual() && child("value").isPresent()) {
      return normalizeObject(object.set("value", value));
    }
    if (!multiValued && value.isArray() && value.size() == 1 && child("value").isPresent()) {
      return normalizeObject(value.get(0)); // Entra ID sends a manager in an array
    }
    if (!value.isObject()) {
      throw ScimException.invalidValue(name + " must be an object.");
    }
    for (var field : value.properties()) {
      if (!field.getValue().isNull()) {
        child(field.getKey())
            .ifPresent(child -> object.set(child.name, child.normalize(field.getValue())));
      }
    }
    return object;
  }

  /** Returns a normalized value in the form that filters compare: lowercase unless case-exact. */
  JsonNode fold(JsonNode value) {
    if (value.isArray()) {
      ArrayNode items = JsonNodeFactory.instance.arrayNode();
      value.forEach(item -> items.add(fold(item)));
      return items;
    }
    if (value.isObject()) {
      ObjectNode object = JsonNodeFactory.instance.objectNode();
      children.stream()
          .filter(child -> value.has(child.name))
          .forEach(child -> object.set(child.name, child.fold(value.get(child.name))));
      return object;
    }
    return value.isTextual() && !isCaseExact()
        ? JsonNodeFactory.instance.textNode(SqlValues.nameKey(value.asText()))
        : value;
  }
}
