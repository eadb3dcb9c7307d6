package io.kodama.core.rest;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Distinguishes an outdated value in a resource that is sent back from one that the client changed.
 * If nothing in the resource shows which it is, the value counts as outdated.
 */
final class StaleValues {
  /** A message that has never changed, and so has no {@code rev}, lacks these fields. */
  private static final Set<String> SET_BY_CHANGE = Set.of("edited_at", "pinned_at", "reactions");

  private StaleValues() {}

  /**
   * Returns whether a field that differs from its current value may have been read earlier.
   *
   * @param sent the body of the request
   * @param current the stored resource
   */
  static boolean mayBeStale(String field, JsonNode sent, JsonNode current) {
    if (current.has("message_id") && current.has("client_id")) {
      return mayBeStaleInMessage(field, sent, current);
    }
    return switch (field) {
      case "last_seq", "last_rev", "read_seq" ->
          !current.has(field) || isLower(field, sent, current);
      case "unread" ->
          !current.has(field)
              || Stream.of("last_seq", "last_rev", "read_seq")
                  .anyMatch(counter -> isLower(counter, sent, current));
      // The field that writes the value decides, also when the request is repeated.
      case "archived_at" -> sent.hasNonNull("archived");
      case "owner" ->
          sent.hasNonNull("owner_id")
              || sent.at("/owner/user_id").equals(current.at("/owner/user_id"));
      case "language_tag" ->
          sent.hasNonNull("language") && !sent.path("language").equals(current.path("language"));
      default -> true;
    };
  }

  private static boolean mayBeStaleInMessage(String field, JsonNode sent, JsonNode current) {
    if (!isLower("rev", sent, current)) {
      return false;
    }
    if (field.equals("poll")) {
      return sent.path(field).findValues("text").equals(current.path(field).findValues("text"));
    }
    return sent.path("rev").asLong() > 0
        || !SET_BY_CHANGE.contains(field)
        || CurrentValues.isBlank(sent.path(field));
  }

  private static boolean isLower(String counter, JsonNode sent, JsonNode current) {
    return sent.path(counter).asLong() < current.path(counter).asLong();
  }
}
