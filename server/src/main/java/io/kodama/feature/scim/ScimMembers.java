package io.kodama.feature.scim;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.feature.scim.ScimParser.Step;
import io.kodama.feature.scim.ScimPatch.Op;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The members of a group during a PATCH request. The cost of an operation does not depend on the
 * size of the group, because some providers send one operation for each member. Not thread-safe.
 */
final class ScimMembers {

  static final String ATTRIBUTE = "members";

  /** The number of members that one request can list. */
  static final int MAX_PER_REQUEST = 100_000;

  private static final String VALUE = "value";

  private Set<String> ids;
  private int listed;

  ScimMembers(JsonNode resource) {
    ids = new LinkedHashSet<>(resource.path(ATTRIBUTE).findValuesAsText(VALUE));
  }

  /** Applies an operation whose path starts with {@code members}. */
  void edit(List<Step> path, Op op, JsonNode value) {
    JsonNode selected = path.getFirst().selector().path(VALUE);
    ScimAttribute target = path.getLast().attribute();
    if (selected.isMissingNode() && path.size() == 1) {
      editList(target, op, value);
      return;
    }
    if (selected.isMissingNode()) {
      clear();
    } else {
      ids.remove(selected.asText());
    }
    if (op != Op.REMOVE) {
      JsonNode sent = target.normalizeOne(value);
      ids.add(sent.isObject() ? sent.path(VALUE).asText(selected.asText()) : sent.asText());
    }
  }

  private void editList(ScimAttribute attribute, Op op, JsonNode value) {
    if (op == Op.REMOVE && (value.isMissingNode() || value.isNull())) {
      clear();
      return;
    }
    listed += value.isArray() ? value.size() : 1;
    if (listed > MAX_PER_REQUEST) {
      throw ScimException.tooLarge("A request can list at most " + MAX_PER_REQUEST + " members.");
    }
    if (op == Op.REPLACE) {
      clear();
    }
    attribute
        .normalize(value)
        .findValuesAsText(VALUE)
        .forEach(op == Op.REMOVE ? ids::remove : ids::add);
  }

  /** {@link Set#clear} would take time in proportion to the largest size that the set has had. */
  private void clear() {
    ids = new LinkedHashSet<>();
  }

  void writeTo(ObjectNode resource) {
    if (!ids.isEmpty()) {
      ArrayNode members = resource.putArray(ATTRIBUTE);
      ids.forEach(id -> members.add(ScimJson.smallObject().put(VALUE, id)));
    }
  }
}
