package io.kodama.core.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Rejects the fields of a resource that an operation does not write, unless they have their current
 * or default value. A client may therefore send a resource back as it read it. {@code
 * ReadOnlyFieldsIT} compares the lists with the OpenAPI description.
 */
final class ReadOnlyFields {
  private static final String MESSAGE_OPTIONS =
      "room_id client_id message_type quote_seq thread_seq in_room quiet buttons confirm forward file_ids data";
  private static final String ROOM_SETTINGS =
      "archived posts_from make_private retention_days managed external_id data";

  /** By {@link Endpoint#name}. The fields after the bar change without the caller's action. */
  private static final Map<String, Rule> RULES =
      Map.ofEntries(
          rule(
              "PATCH /users/me",
              "user_id email picture_url bot admin user_manager guest deactivated managed expires_at created_at password offline_storage server_retention_days permissions"),
          rule("PUT /users/me/email", "managed available | pending_email"),
          rule("PUT /users/me/notifications", "keywords large_channel_level paused_until"),
          rule("PATCH /users/me/notifications/email", "available delay_s email | language_tag"),
          rule(
              "PATCH /rooms/:room_id",
              "room_id room_type created_at role retention_days member_ids owner_id managed external_id data equal_rights notification_settings | peers slow_mode_until included members_count last_seq last_rev read_seq unread last_message peer unread_mentions mentions unread_threads"),
          rule("PUT /rooms/:room_id/retention", "server_retention_days may_change | own"),
          rule(
              "PATCH /rooms/:room_id/messages/:seq",
              "seq message_id user_id timestamp "
                  + MESSAGE_OPTIONS
                  + " | poll mentions group_mentions files confirmations forwarded links call blocks streaming interrupted edited_at pinned_at reactions replies"),
          rule(
              "PATCH /scheduled/:scheduled_id",
              "scheduled_id poll " + MESSAGE_OPTIONS + " state reason"),
          rule(
              "PATCH /admin/users/:user_id",
              "user_id created_at bot password external_id managed source two_factor | last_seen deactivated_by"),
          rule(
              "PATCH /admin/rooms/:room_id",
              "room_id room_type name created_at topic slow_mode_s posts_from events_from make_private managed external_id | owner archived_at members_count last_message_at files_count files_bytes"),
          rule("PATCH /admin/settings", "fixed"),
          rule("PATCH /admin/bots/:user_id", "user_id username created_at secret token | used_at"),
          rule("PATCH /admin/groups/:group_id", "group_id source | members_count"),
          rule(
              "PATCH /admin/reports/:report_id",
              "report_id room_id seq author_id reporter_id reason created_at | room_name content message responses"));

  /** The fields that can be set only after a resource was created. */
  private static final Map<String, Creation> CREATIONS =
      Map.of(
          "POST /rooms",
              new Creation("", words(ROOM_SETTINGS + " managed external_id data owner_id")),
          "POST /invites", new Creation("", words("expires_at uses_left")),
          "POST /invites/emails", new Creation("", words("expires_at")),
          "POST /admin/tokens", new Creation("", words("expires_at")),
          "POST /admin/rooms",
              new Creation(
                  "/rooms",
                  words(
                      "archived events_from slow_mode_s posts_from make_private retention_days owner_id unique equal_rights")),
          "POST /admin/users",
              new Creation("/users", words("admin user_manager deactivated password bot")));

  private static final Map<String, String> ADVICE =
      Map.of(
          "expires_at", "Use expires_in, or for an account PATCH /admin/users/{user_id}.",
          "uses_left", "Use uses.",
          "email", "Use PUT /users/me/email.",
          "password", "Use PUT /auth/password or a password reset link.",
          "picture_url", "Use PUT /users/me/picture.",
          "keywords", "Use PUT /users/me/notifications/keywords.",
          "paused_until", "Use PUT /users/me/notifications/pause.",
          "large_channel_level", "Use PUT /users/me/notifications/large-channels.",
          "retention_days", "Use PUT /rooms/{room_id}/retention.",
          "notification_settings", "Use PUT /rooms/{room_id}/notifications.");

  /**
   * The read-only fields of an update.
   *
   * @param changing may be stale in a resource that is sent back, which its stable fields identify
   */
  private record Rule(List<String> stable, List<String> changing) {}

  /**
   * The fields that a creation does not write.
   *
   * @param pointer the JSON pointer to the new resource, or to an array of them
   */
  private record Creation(String pointer, List<String> fields) {}

  private ReadOnlyFields() {}

  private static Map.Entry<String, Rule> rule(String operation, String fields) {
    String[] parts = fields.split(" \\| ", 2);
    return Map.entry(
        operation, new Rule(words(parts[0]), parts.length == 1 ? List.of() : words(parts[1])));
  }

  private static List<String> words(String text) {
    return List.of(text.split(" "));
  }

  /** Adds the check to an endpoint. */
  static Endpoint guard(Endpoint endpoint, CurrentValues current) {
    Rule rule = RULES.get(endpoint.name());
    Creation creation = CREATIONS.get(endpoint.name());
    return rule == null && creation == null
        ? endpoint
        : endpoint.withHandler(
            request -> {
              if (rule != null) {
                reject(findChanged(request, rule, endpoint.path(), current), "changed", "Omit it.");
              }
              if (creation != null) {
                reject(
                    findSet(request, creation), "set", "Omit it, or set it with PATCH afterwards.");
              }
              return endpoint.handler().handle(request);
            });
  }

  private static void reject(List<String> fields, String verb, String defaultAdvice) {
    if (!fields.isEmpty()) {
      String field = fields.getFirst();
      throw ApiException.invalid(
          "%s cannot be %s by this operation. %s"
              .formatted(field, verb, ADVICE.getOrDefault(field, defaultAdvice)));
    }
  }

  private static List<String> findChanged(
      ApiRequest request, Rule rule, String path, CurrentValues current) {
    JsonNode body = parse(request);
    List<String> stable = rule.stable().stream().filter(body::hasNonNull).toList();
    List<String> changing = rule.changing().stream().filter(body::hasNonNull).toList();
    return current.findChanged(
        request,
        path,
        body,
        Stream.concat(stable.stream(), changing.stream()).toList(),
        stable.isEmpty() ? List.of() : changing);
  }

  private static List<String> findSet(ApiRequest request, Creation creation) {
    JsonNode target = parse(request).at(creation.pointer());
    List<JsonNode> resources = target.isArray() ? target.valueStream().toList() : List.of(target);
    return creation.fields().stream()
        .filter(field -> !resources.stream().allMatch(resource -> isDefault(resource, field)))
        .toList();
  }

  private static boolean isDefault(JsonNode resource, String field) {
    JsonNode value = resource.path(field);
    return CurrentValues.isBlank(value)
        || switch (field) {
          case "posts_from" -> value.asText().equals("members");
          case "events_from" ->
              value
                  .asText()
                  .equals(
                      resource.path("room_type").asText().equals("channel") ? "admins" : "members");
          default -> false;
        };
  }

  /** The handler reports a malformed body, after its own checks of access. */
  private static JsonNode parse(ApiRequest request) {
    try {
      return request.body(JsonNode.class);
    } catch (ApiException malformed) {
      return MissingNode.getInstance();
    }
  }
}
