package io.kodama.feature.scim;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.audit.Action;
import io.kodama.core.store.Actor;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The resources of one type. Each write is one transaction. Methods block, and throw {@link
 * ScimException} for a rejected request.
 */
interface ScimStore {

  /**
   * @param total the number of matches on all pages
   */
  record Page(List<Long> ids, int total) {}

  ScimAttribute schema();

  /** Lists the resources that match a {@linkplain ScimParser#filter filter}, oldest first. */
  Page list(List<JsonNode> filter, int offset, int count);

  /** Loads listed resources, oldest first, and charges their memory to the read budget. */
  List<ObjectNode> loadAll(List<Long> ids, ScimProjection projection);

  /** The projection only saves work; the caller applies it. */
  ObjectNode get(long id, ScimProjection projection);

  /** Stores a normalized resource and returns its id. */
  long create(ObjectNode resource, Actor by);

  /**
   * @param edit returns the normalized new resource, and leaves its argument unchanged
   */
  void update(long id, UnaryOperator<ObjectNode> edit, Actor by);

  void delete(long id, Actor by);

  /** Returns the approximate bytes of a tree, at 100 per node. */
  static int estimateMemory(JsonNode node) {
    return 100 + node.valueStream().mapToInt(ScimStore::estimateMemory).sum();
  }

  /** Returns the actions that a write can record in the audit log. */
  Set<Action> auditActions();
}
