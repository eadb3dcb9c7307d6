package io.kodama.platform.slack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;

/**
 * An interactive element of a message or view.
 *
 * @param id what clients send. It depends only on the block's ID, and the element's type, ID and
 *     value.
 * @param blockId the {@code block_id}, or the {@code callback_id} of a legacy attachment
 * @param element Slack's JSON
 * @param wire the element within {@link Layout#blocks}
 * @param options Slack's options, or the two feedback buttons, by the value that clients send
 * @param block the enclosing Slack block or legacy attachment
 * @param attachmentId the position of the enclosing attachment, from 1, or 0 outside of attachments
 */
public record SlackControl(
    String id,
    String blockId,
    JsonNode element,
    ObjectNode wire,
    Map<String, JsonNode> options,
    JsonNode block,
    int attachmentId) {

  /** Returns whether the control is in the {@code actions} of an attachment, not in a block. */
  public boolean isLegacy() {
    return !block.has("block_id");
  }

  public boolean isInput() {
    return block.path("type").asText().equals("input");
  }

  public boolean isRequired() {
    return isInput() && !block.path("optional").asBoolean();
  }
}
