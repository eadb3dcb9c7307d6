package io.kodama.app.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.SharedRows;
import io.kodama.app.api.OpenApiValidator.Operation;
import io.kodama.core.rest.Api;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A request for an operation, with the placeholders of {@link RequestScene}. It is the operation's
 * line in {@link SharedRows#VALID_REQUESTS}, or else its example in the OpenAPI description.
 *
 * @param template the operation's path, which names the parameters among the segments
 * @param status the error of a request that cannot succeed in this test, or 0
 */
record ValidRequest(
    String caller,
    String method,
    String template,
    List<String> segments,
    Map<String, String> query,
    Map<String, String> headers,
    String body,
    int status) {

  private static final Pattern LINE =
      Pattern.compile(
          "(\\w+) (\\w+) ([^ ?]+)(?:\\?(\\S+))?(?: <(.*?)>)?(?: (?!=>)(.*?))?(?: => (\\d+))?");
  private static final List<ValidRequest> LISTED =
      SharedRows.VALID_REQUESTS.lines().stream().map(ValidRequest::parse).toList();

  static ValidRequest of(Operation operation, OpenApiValidator description) {
    String path = operation.path().replace(Api.BASE, "");
    String permission = description.permission(operation);
    String caller =
        permission.equals("public")
            ? "anonymous"
            : permission.matches("(admin|accounts)_.*") ? "admin" : "user";
    String example =
        Objects.requireNonNullElse(description.exampleBody(operation), "")
            .replace("18236051738700", "{room_id}")
            .replace("18236051738624", "{user_id}")
            .replace("18236051738625", "{member_id}")
            .replaceAll("20\\d\\d-[-0-9]+T[:.0-9]+Z", "{tomorrow}");
    ValidRequest plain = parse(caller + " " + operation.method() + " " + path);
    ValidRequest found = LISTED.stream().filter(plain::isSameOperation).findAny().orElse(plain);
    return new ValidRequest(
        found.caller,
        found.method,
        path,
        found.segments,
        found.query,
        found.headers,
        found.body.isEmpty() ? example : found.body,
        found.status);
  }

  /** Parses {@code CALLER METHOD PATH[?QUERY] [<HEADER; HEADER>] [BODY] [=> STATUS]}. */
  static ValidRequest parse(String line) {
    Matcher parts = LINE.matcher(line);
    if (!parts.matches()) {
      throw new AssertionError("Malformed request: " + line);
    }
    Map<String, String> query = new HashMap<>();
    if (parts.group(4) != null) {
      for (String pair : parts.group(4).split("&", -1)) {
        query.put(pair.split("=", 2)[0], pair.split("=", 2)[1]);
      }
    }
    Map<String, String> headers = new HashMap<>();
    if (parts.group(5) != null) {
      for (String header : parts.group(5).split("; ", -1)) {
        headers.put(header.split(": ", 2)[0], header.split(": ", 2)[1]);
      }
    }
    return new ValidRequest(
        parts.group(1),
        parts.group(2),
        parts.group(3),
        List.of(parts.group(3).split("/", -1)),
        query,
        headers,
        Objects.requireNonNullElse(parts.group(6), "").replace('\'', '"'),
        parts.group(7) == null ? 0 : Integer.parseInt(parts.group(7)));
  }

  private boolean isSameOperation(ValidRequest other) {
    return method.equals(other.method)
        && template
            .replaceAll("\\{\\w+}", "{}")
            .equals(other.template.replaceAll("\\{\\w+}", "{}"));
  }

  boolean isAccepted() {
    return status == 0;
  }

  String segment(String parameter) {
    return segments.get(indexOf(parameter));
  }

  private int indexOf(String parameter) {
    return List.of(template.split("/", -1)).indexOf("{" + parameter + "}");
  }

  String target() {
    String pairs =
        query.entrySet().stream().map(Map.Entry::toString).collect(Collectors.joining("&"));
    return Api.BASE + String.join("/", segments) + (pairs.isEmpty() ? "" : "?" + pairs);
  }

  JsonNode json() {
    try {
      return new ObjectMapper().readTree(body);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  ValidRequest withBody(String other) {
    return new ValidRequest(caller, method, template, segments, query, headers, other, status);
  }

  /** Omits a query parameter or a header. */
  ValidRequest without(String name) {
    Map<String, String> parameters = new HashMap<>(query);
    Map<String, String> fields = new HashMap<>(headers);
    parameters.remove(name);
    fields.remove(name);
    return new ValidRequest(caller, method, template, segments, parameters, fields, body, status);
  }

  /**
   * @param place {@code path}, {@code query} or {@code header}
   */
  ValidRequest with(String place, String name, String value) {
    List<String> path = new ArrayList<>(segments);
    Map<String, String> parameters = new HashMap<>(query);
    Map<String, String> fields = new HashMap<>(headers);
    switch (place) {
      case "path" -> path.set(indexOf(name), value);
      case "query" -> parameters.put(name, value);
      default -> fields.put(name, value);
    }
    return new ValidRequest(caller, method, template, path, parameters, fields, body, status);
  }
}
