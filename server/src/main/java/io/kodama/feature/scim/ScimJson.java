package io.kodama.feature.scim;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.protocol.Timestamps;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiJson;
import io.kodama.feature.groups.Group;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Parses SCIM documents and builds the parts that all resources share. */
final class ScimJson {

  static final String MESSAGES = "urn:ietf:params:scim:api:messages:2.0:";

  private ScimJson() {}

  static JsonNode parse(String json) {
    return parse(json.getBytes(StandardCharsets.UTF_8));
  }

  static JsonNode parse(byte[] json) {
    try {
      return ApiJson.read(json, JsonNode.class);
    } catch (ApiException e) {
      throw e.code() == ApiException.Code.TOO_LARGE ? e : ScimException.invalidSyntax(e.detail());
    }
  }

  /** Returns a field regardless of its case, or a missing node. */
  static JsonNode field(JsonNode object, String name) {
    return object.properties().stream()
        .filter(field -> field.getKey().equalsIgnoreCase(name))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElseGet(() -> object.path(name));
  }

  /** Returns a lower bound of the length of a value as JSON, without serializing it. */
  static long minLength(JsonNode value) {
    long length = 1L + (value.isTextual() ? value.textValue().length() : 0);
    for (JsonNode child : value) {
      length += minLength(child);
    }
    return length;
  }

  /** Returns an object with little spare capacity, for the items of long lists. */
  static ObjectNode smallObject() {
    return new ObjectNode(JsonNodeFactory.instance, LinkedHashMap.newLinkedHashMap(1));
  }

  static ObjectNode document(String schema) {
    ObjectNode document = JsonNodeFactory.instance.objectNode();
    document.putArray("schemas").add(schema);
    return document;
  }

  static ObjectNode resource(String type, long id, Instant created) {
    ObjectNode resource = document(ScimSchema.CORE + type).put("id", Long.toString(id));
    resource.putObject("meta").put("resourceType", type).put("created", Timestamps.format(created));
    return resource;
  }

  static ObjectNode list(List<ObjectNode> resources, int total, int startIndex) {
    ObjectNode list =
        document(MESSAGES + "ListResponse")
            .put("totalResults", total)
            .put("startIndex", startIndex)
            .put("itemsPerPage", resources.size());
    list.putArray("Resources").addAll(resources);
    return list;
  }

  /** Returns a required attribute that names a resource. */
  static String requireName(JsonNode resource, String attribute) {
    String name = resource.path(attribute).asText();
    if (!name.equals(Group.cleanName(name))) {
      throw ScimException.invalidValue(
          attribute + " must have 1 to 256 characters and no control characters.");
    }
    return name;
  }
}
