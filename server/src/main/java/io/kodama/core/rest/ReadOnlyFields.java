package io.kodama.core.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Rejects a request that tries to change a field of a resource that its operation does not write. A
 * client may send a resource back as it read it. Only a request with such a field causes a read.
 * {@code ReadOnlyFieldsIT} compares the lists with the OpenAPI description.
 */
public final class ReadOnlyFields {
  private static final String MESSAGE_OPTIONS =
      "room_id client_id message_type quote_seq thread_seq in_room quiet buttons confirm forward file_ids";
  private static final String ROOM_SETTINGS =
      "archived events_from slow_mode_s topic posts_from make_private retention_days";

  /** By {@link Endpoint#name}. The fields after the bar change without the caller's action. */
  private static final Map<String, Rule> RULES =
      Map.ofEntries(
          rule(
              "PATCH /users/me",
              "user_id email picture_url bot admin user_manager guest deactivated expires_at created_at password | offline_storage server_retention_days permissions"),
          rule("PUT /users/me/email", "managed available | pending_email"),
          rule("PUT /users/me/notifications", "keywords large_channel_level | paused_until"),
          rule("PATCH /users/me/notifications/email", "available delay_s email | language_tag"),
          rule(
              "PATCH /rooms/:room_id",
              "room_id room_type created_at role retention_days member_ids owner_id | included members_count last_seq last_rev read_seq unread last_message peer unread_mentions mentions unread_threads notification_settings"),
          rule("PUT /rooms/:room_id/retention", "server_retention_days may_change | own"),
          rule(
              "PATCH /rooms/:room_id/messages/:seq",
              "seq message_id user_id timestamp "
                  + MESSAGE_OPTIONS
                  + " | poll mentions group_mentions files confirmations forwarded links call blocks streaming interrupted edited_at pinned_at reactions replies"),
          rule(
              "PATCH /scheduled/:scheduled_id",
              "scheduled_id poll " + MESSAGE_OPTIONS + " | state reason"),
          rule(
              "PATCH /admin/users/:user_id",
              "user_id created_at bot password external_id source | two_factor last_seen"),
          rule(
              "PATCH /admin/rooms/:room_id",
              "room_id room_type name created_at topic slow_mode_s posts_from events_from make_private | owner archived_at members_count last_message_at files_count files_bytes"),
          rule("PATCH /admin/settings", "fixed"),
          rule("PATCH /admin/bots/:user_id", "user_id username created_at | used_at secret token"),
          rule("PATCH /admin/groups/:group_id", "group_id source | members_count"),
          rule(
              "PATCH /admin/reports/:report_id",
              "report_id room_id seq author_id reporter_id reason created_at | room_name content message responses"));

  /** The fields that can be set only after a resource was created. */
  private static final Map<String, Creation> CREATIONS =
      Map.of(
          "POST /rooms", new Creation("", words(ROOM_SETTINGS)),
          "POST /admin/rooms", new Creation("/rooms", words(ROOM_SETTINGS + " owner_id")),
          "POST /admin/users",
              new Creation("/users", words("admin user_manager deactivated password")));

  private static final Map<String, String> ADVICE =
      Map.of(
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

  /**
   * Adds the check to an endpoint.
   *
   * @param readers the handlers that return a resource, by path; complete before the first request
   */
  static Endpoint guard(Endpoint endpoint, Map<String, Endpoint.Handler> readers) {
    Rule rule = RULES.get(endpoint.name());
    Creation creation = CREATIONS.get(endpoint.name());
    return rule == null && creation == null
        ? endpoint
        : endpoint.withHandler(
            request -> {
              if (rule != null) {
                checkUpdate(request, rule, Objects.requireNonNull(readers.get(endpoint.path())));
              }
              if (creation != null) {
                checkCreation(request, creation);
              }
              return endpoint.handler().handle(request);
            });
  }

  private static void checkUpdate(ApiRequest request, Rule rule, Endpoint.Handler reader) {
    JsonNode body = parse(request);
    List<String> fields =
        rule.stable().stream().anyMatch(body::hasNonNull) ? rule.stable() : rule.changing();
    List<String> sent = fields.stream().filter(body::hasNonNull).toList();
    if (sent.isEmpty()) {
      return;
    }
    Object resource = Objects.requireNonNull(reader.handle(request.withQuery(Map.of())).body());
    JsonNode current =
        ApiJson.read(
            resource instanceof EncodedJson json
                ? json.text().getBytes(StandardCharsets.UTF_8)
                : ApiJson.writeResponse(resource, request.caller()),
            JsonNode.class);
    for (String field : sent) {
      if (!isSame(body.path(field), current.path(field))) {
        throw ApiException.invalid(
            field
                + " cannot be changed by this operation. "
                + ADVICE.getOrDefault(field, "Omit it, or send its current value."));
      }
    }
  }

  private static void checkCreation(ApiRequest request, Creation creation) {
    JsonNode target = parse(request).at(creation.pointer());
    for (JsonNode resource : target.isArray() ? target : List.of(target)) {
      for (String field : creation.fields()) {
        if (!isDefault(resource, field)) {
          throw ApiException.invalid(
              field
                  + " cannot be set by this operation. "
                  + ADVICE.getOrDefault(field, "Set it with PATCH afterwards."));
        }
      }
    }
  }

  private static boolean isDefault(JsonNode resource, String field) {
    JsonNode value = resource.path(field);
    return isBlank(value)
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

  /**
   * Typed clients fill omitted fields with defaults, drop unknown ones, and format times
   * differently.
   */
  private static boolean isSame(JsonNode sent, JsonNode current) {
    if (sent.isObject() && current.isObject()) {
      return sent.propertyStream()
          .allMatch(field -> isSame(field.getValue(), current.path(field.getKey())));
    }
    if (sent.isArray() && current.isArray()) {
      return sent.size() == current.size()
          && IntStream.range(0, sent.size()).allMatch(i -> isSame(sent.path(i), current.path(i)));
    }
    return sent.equals(current) || (isBlank(sent) && isBlank(current)) || isSameTime(sent, current);
  }

  private static boolean isBlank(JsonNode value) {
    return switch (value.getNodeType()) {
      case BOOLEAN -> !value.asBoolean();
      case NUMBER -> value.asDouble() == 0;
      case STRING -> value.asText().isEmpty();
      default -> value.isEmpty();
    };
  }

  private static boolean isSameTime(JsonNode sent, JsonNode current) {
    try {
      return Instant.parse(sent.asText()).equals(Instant.parse(current.asText()));
    } catch (DateTimeParseException notATime) {
      return false;
    }
  }
}
