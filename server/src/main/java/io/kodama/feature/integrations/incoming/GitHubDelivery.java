package io.kodama.feature.integrations.incoming;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.rest.ApiRequest;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A request from one of GitHub's webhooks.
 *
 * @param event such as {@code pull_request}
 * @param clientId the idempotency key of its message, which a redelivery shares
 */
record GitHubDelivery(String event, UUID clientId) {

  /**
   * Returns empty for any other request. A payload with Slack's fields stays a Slack message,
   * because Gitea and relays send those with GitHub's headers.
   */
  static Optional<GitHubDelivery> of(ApiRequest.Headers headers, JsonNode payload) {
    String event = headers.get("X-GitHub-Event");
    if (event == null
        || !payload.isObject()
        || Stream.of("text", "blocks", "attachments").anyMatch(payload::has)) {
      return Optional.empty();
    }
    String id = headers.get("X-GitHub-Delivery");
    return Optional.of(
        new GitHubDelivery(
            event,
            id == null || id.isBlank()
                ? UUID.randomUUID()
                : UUID.nameUUIDFromBytes(("github:" + id).getBytes(UTF_8))));
  }
}
