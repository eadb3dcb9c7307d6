package io.kodama.feature.integrations.incoming;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiJson;
import java.util.List;

/**
 * Checks the types in the payload of an incoming webhook, except within blocks, which have their
 * own validator. A null field counts as omitted.
 */
final class WebhookFieldTypes {
  private static final List<String> ATTACHMENT_TEXTS =
      List.of(
          "fallback",
          "color",
          "pretext",
          "author_name",
          "author_link",
          "author_icon",
          "title",
          "title_link",
          "text",
          "image_url",
          "thumb_url",
          "footer",
          "footer_icon");

  private WebhookFieldTypes() {}

  /**
   * Checks a payload.
   *
   * @throws ApiException that names the first field with a wrong type
   */
  static void check(JsonNode payload) {
    for (String name : List.of("text", "username", "icon_emoji")) {
      if (payload.hasNonNull(name) && !payload.path(name).isTextual()) {
        throw ApiException.invalid(name + " must be a string");
      }
    }
    requireObjects(payload, "blocks", "invalid_blocks: ");
    requireObjects(payload, "attachments", "invalid_attachments: ");
    for (int i = 0; i < payload.path("attachments").size(); i++) {
      checkAttachment(
          payload.path("attachments").path(i), "invalid_attachments: attachments[" + i + "].");
    }
    for (String name : List.of("text", "username", "icon_emoji", "blocks", "attachments")) {
      if (!isStorable(payload.path(name))) {
        throw ApiException.invalid(name + " must not contain NUL or an unpaired surrogate");
      }
    }
  }

  private static void checkAttachment(JsonNode attachment, String prefix) {
    requireScalars(attachment, ATTACHMENT_TEXTS, prefix);
    requireObjects(attachment, "actions", prefix);
    requireObjects(attachment, "fields", prefix);
    for (int i = 0; i < attachment.path("fields").size(); i++) {
      requireScalars(
          attachment.path("fields").path(i),
          List.of("title", "value"),
          prefix + "fields[" + i + "].");
    }
  }

  /** Monitoring tools send measurements as numbers, which are shown as text. */
  private static void requireScalars(JsonNode parent, List<String> names, String prefix) {
    for (String name : names) {
      if (parent.path(name).isContainerNode()) {
        throw ApiException.invalid(prefix + name + " must be a string");
      }
    }
  }

  private static void requireObjects(JsonNode parent, String name, String prefix) {
    JsonNode list = parent.path(name);
    if (parent.hasNonNull(name)
        && !(list.isArray() && list.valueStream().allMatch(JsonNode::isObject))) {
      throw ApiException.invalid(prefix + name + " must be an array of objects");
    }
  }

  private static boolean isStorable(JsonNode value) {
    return value.isTextual()
        ? ApiJson.isText(value.textValue())
        : value.propertyStream().allMatch(field -> ApiJson.isText(field.getKey()))
            && value.valueStream().allMatch(WebhookFieldTypes::isStorable);
  }
}
