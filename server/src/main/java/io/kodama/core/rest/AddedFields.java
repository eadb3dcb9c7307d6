package io.kodama.core.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Ignores an unusable value of a field that was added to a released operation, because an older
 * program may send its own data under that name. The handler must reject the value {@linkplain
 * ApiException#withField by name} before its first write, and then runs again without it.
 *
 * <p>Do not list a field that restricts access, identifies a resource or is part of a new message.
 */
final class AddedFields {
  private static final String QUERY = "?";
  private static final String MESSAGE = "/rooms/:room_id/messages/:seq";

  /** By {@link Endpoint#name}. A query parameter starts with a question mark. */
  private static final Map<String, List<String>> FIELDS =
      Map.ofEntries(
          fields("GET /admin/audit", "?exclude ?room_id"),
          fields(
              "GET /admin/users",
              "?role ?status ?two_factor ?source ?active_since ?inactive_since ?sort ?order"),
          fields("GET /files/:file_id", "?unjoined"),
          fields("GET /rooms", "?query"),
          fields("GET /rooms/:room_id", "?include"),
          fields("GET /rooms/:room_id/changes", "?preview"),
          fields("GET /rooms/:room_id/files", "?preview"),
          fields(
              "GET /rooms/:room_id/messages",
              "?around_seq ?thread_seq ?in_room ?include ?from_time ?preview"),
          fields("GET " + MESSAGE, "?preview"),
          fields("GET " + MESSAGE + "/reactions", "?preview"),
          fields("GET /rooms/:room_id/pins", "?preview"),
          fields("GET /search", "?preview ?close"),
          fields("GET /threads", "?room_id"),
          fields("GET /users", "?ids ?room_id"),
          fields("PATCH /admin/bots/:user_id", "protocol features manifest"),
          fields("PATCH /admin/rooms/:room_id", "data"),
          fields("PATCH /admin/settings", "meeting_url_template"),
          fields("PATCH /admin/users/:user_id", "username job_title department phone data"),
          fields("PATCH /rooms/:room_id", "topic"),
          fields(
              "PATCH /users/me",
              "username reading status working_hours job_title department phone"),
          fields("POST /admin/bots", "protocol features manifest extra_rights"),
          fields("POST /admin/ldap/test", "values"),
          fields("POST /files/links", "preview"),
          fields("POST /rooms", "unique equal_rights"),
          fields("POST /rooms/:room_id/commands", "?tab_id"),
          fields("POST /rooms/:room_id/ephemeral-messages/buttons", "?tab_id"),
          fields("POST " + MESSAGE + "/buttons/:button_id", "?tab_id ?message_id"),
          fields("PATCH " + MESSAGE, "?message_id"),
          fields("DELETE " + MESSAGE, "?message_id"),
          fields("PUT " + MESSAGE + "/reactions/:reaction", "?message_id"),
          fields("DELETE " + MESSAGE + "/reactions/:reaction", "?message_id"),
          fields("PUT " + MESSAGE + "/pin", "?message_id"),
          fields("DELETE " + MESSAGE + "/pin", "?message_id"),
          fields("PUT " + MESSAGE + "/confirmation", "?message_id"),
          fields("DELETE " + MESSAGE + "/confirmation", "?message_id"),
          fields("PUT " + MESSAGE + "/vote", "?message_id"),
          fields("POST " + MESSAGE + "/poll/close", "?message_id"),
          fields("DELETE " + MESSAGE + "/links", "?message_id"),
          fields("POST " + MESSAGE + "/actions", "?message_id"),
          fields("POST " + MESSAGE + "/report", "?message_id"),
          fields("PUT /devices/:device_id/push", "subscription.payload"),
          fields("PUT /saved/:message_id", "remind_at"),
          fields("PUT /users/me/notifications", "quiet_hours.days"));

  private AddedFields() {}

  private static Map.Entry<String, List<String>> fields(String operation, String names) {
    return Map.entry(operation, List.of(names.split(" ")));
  }

  static Endpoint guard(Endpoint endpoint) {
    List<String> fields = FIELDS.get(endpoint.name());
    return fields == null
        ? endpoint
        : endpoint.withHandler(request -> handle(endpoint, fields, request));
  }

  /** Each repetition removes one of the fields. */
  private static ApiResponse handle(Endpoint endpoint, List<String> fields, ApiRequest request) {
    RequestWarnings warnings = null;
    ApiRequest remaining = request;
    while (true) {
      try {
        ApiResponse response = endpoint.handler().handle(remaining);
        return warnings == null ? response : warnings.addTo(response);
      } catch (ApiException problem) {
        String field =
            fields.stream()
                .filter(one -> problem.concerns(one.replace(QUERY, "")))
                .findFirst()
                .orElseThrow(() -> problem);
        String name = field.replace(QUERY, "");
        warnings = warnings == null ? new RequestWarnings(request) : warnings;
        warnings.ignore(name, problem);
        Optional<ApiRequest> reduced =
            field.startsWith(QUERY)
                ? withoutParameter(remaining, name)
                : withoutField(remaining, name);
        remaining = reduced.orElseThrow(() -> problem);
      }
    }
  }

  private static Optional<ApiRequest> withoutParameter(ApiRequest request, String name) {
    Map<String, String> query = new HashMap<>(request.query());
    return Optional.ofNullable(query.remove(name)).map(_ -> request.withQuery(query));
  }

  /**
   * Returns empty if no other value remains. Such a request is from a program that knows the field
   * and expects the error.
   */
  private static Optional<ApiRequest> withoutField(ApiRequest request, String name) {
    JsonNode body = request.body(JsonNode.class);
    int dot = name.indexOf('.');
    JsonNode parent = dot < 0 ? body : body.path(name.substring(0, dot));
    boolean removed =
        parent instanceof ObjectNode object && object.remove(name.substring(dot + 1)) != null;
    return removed && !body.valueStream().allMatch(JsonNode::isNull)
        ? Optional.of(request.withBody(Buffer.buffer(ApiJson.write(body))))
        : Optional.empty();
  }
}
