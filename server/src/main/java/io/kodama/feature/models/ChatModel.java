package io.kodama.feature.models;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** A language model that answers in JSON. Thread-safe. */
public interface ChatModel {

  /**
   * Returns the model's answer, which is a JSON object. Validate it, because not every server
   * enforces the schema. Blocks for up to minutes, so call it only in the work of {@link
   * ModelResults#get}.
   *
   * @param schema an object's JSON schema. Hosted services enforce it only if it requires all
   *     properties.
   * @throws ModelException if there is no complete answer to the complete input
   */
  JsonNode complete(String instructions, String input, ObjectNode schema, int maxOutputTokens);

  /** Returns whether a call fits into {@code model.context}, by a conservative estimate. */
  boolean fits(String instructions, String input, int maxOutputTokens);
}
