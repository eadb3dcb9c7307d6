package io.kodama.feature.slack.views;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/**
 * A validated view. Do not modify its nodes.
 *
 * @param source Slack's JSON with generated IDs, which only the bot may read
 * @param shown the labels and blocks for clients
 */
record ViewContent(ObjectNode source, ObjectNode shown) {
  @Nullable String externalId() {
    String id = source.path("external_id").asText();
    return id.isEmpty() ? null : id;
  }
}
