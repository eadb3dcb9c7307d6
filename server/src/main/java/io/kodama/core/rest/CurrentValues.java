package io.kodama.core.rest;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the read-only fields of a request with the stored resource. Thread-safe once all routes
 * are added.
 */
public final class CurrentValues {
  private static final Pattern READER_KEY = Pattern.compile("\\?key=.*");

  private final Map<String, Endpoint.Handler> readers = new HashMap<>();
  private final Map<String, Comparison> comparisons = new HashMap<>();

  /**
   * Compares a field that the resource at a path does not return.
   *
   * @param isUnchanged receives the value that was sent. It runs only for a caller with the read
   *     right, after the resource was read.
   */
  public record Comparison(
      String path, String field, BiPredicate<ApiRequest, JsonNode> isUnchanged) {}

  void add(Routes routes) {
    for (Endpoint endpoint : routes.endpoints()) {
      ReadOnlyFields fields = endpoint.readOnly();
      Endpoint.Handler reader = fields == null ? null : fields.reader();
      if (reader != null) {
        readers.put(endpoint.path(), reader);
      } else if (endpoint.method().equals("GET")) {
        readers.putIfAbsent(endpoint.path(), endpoint.handler());
      }
    }
    routes.comparisons().forEach(one -> comparisons.put(one.path() + " " + one.field(), one));
  }

  /**
   * Returns those of the fields whose value in the body differs from the current one.
   *
   * @param tolerance accepts some of the differences
   */
  List<String> findChanged(
      ApiRequest request,
      String path,
      JsonNode body,
      List<String> fields,
      ReadOnlyFields.Tolerance tolerance) {
    if (fields.isEmpty()) {
      return fields;
    }
    JsonNode resource = read(request, path);
    return fields.stream()
        .filter(field -> !isSame(body.path(field), resource.path(field)))
        .filter(field -> !tolerance.accepts(field, body, resource))
        .filter(field -> !matches(comparisons.get(path + " " + field), request, body.path(field)))
        .toList();
  }

  private static boolean matches(
      @Nullable Comparison comparison, ApiRequest request, JsonNode sent) {
    return comparison != null
        && request.caller().mayRead()
        && comparison.isUnchanged().test(request, sent);
  }

  private JsonNode read(ApiRequest request, String path) {
    Endpoint.Handler reader = Objects.requireNonNull(readers.get(path));
    Object resource = Objects.requireNonNull(reader.handle(request.withQuery(Map.of())).body());
    return ApiJson.read(
        resource instanceof EncodedJson json
            ? json.bytes()
            : ApiJson.writeResponse(resource, request.caller()),
        JsonNode.class);
  }

  /**
   * Returns whether a value was sent back unchanged. Typed clients fill omitted fields with
   * defaults, drop unknown ones, and format times differently.
   */
  public static boolean isSame(JsonNode sent, JsonNode current) {
    if (sent.isObject() && current.isObject()) {
      return sent.propertyStream()
          .allMatch(field -> isSame(field.getValue(), current.path(field.getKey())));
    }
    if (sent.isArray() && current.isArray()) {
      return sent.size() == current.size()
          && IntStream.range(0, sent.size()).allMatch(i -> isSame(sent.path(i), current.path(i)));
    }
    return sent.equals(current)
        || (isBlank(sent) && isBlank(current))
        || isSameTime(sent, current)
        || isSameImage(sent, current);
  }

  /** The URL of an image ends with a key that depends on the reader and on the time. */
  private static boolean isSameImage(JsonNode sent, JsonNode current) {
    return sent.isTextual()
        && current.isTextual()
        && READER_KEY
            .matcher(sent.asText())
            .replaceFirst("")
            .equals(READER_KEY.matcher(current.asText()).replaceFirst(""))
        && sent.asText().contains(Api.BASE + "/");
  }

  /** Returns whether a value is absent, null, false, zero or empty. */
  public static boolean isBlank(JsonNode value) {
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
