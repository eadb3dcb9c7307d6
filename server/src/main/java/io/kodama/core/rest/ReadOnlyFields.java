package io.kodama.core.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a resource that an operation does not write. They are rejected unless they have
 * their current or default value, so a client may send a resource back as it read it. {@code
 * ReadOnlyFieldsIT} compares them with the OpenAPI description.
 *
 * <p>Lists of fields are separated by spaces. Complete an instance before passing it to {@link
 * Endpoint#readOnly(ReadOnlyFields)}.
 */
public final class ReadOnlyFields {
  /** Decides whether a field is accepted although it differs from its current value. */
  @FunctionalInterface
  public interface Tolerance {
    /**
     * @param sent the body of the request
     * @param current the stored resource
     */
    boolean accepts(String field, JsonNode sent, JsonNode current);
  }

  private final List<String> fields;

  /** Null for an update. */
  private final @Nullable String newResource;

  private final Map<String, String> advice = new HashMap<>();
  private final Map<String, Function<JsonNode, String>> defaults = new HashMap<>();
  private final Map<String, Tolerance> changing = new LinkedHashMap<>();
  private Tolerance equivalent = (_, _, _) -> false;
  private Endpoint.@Nullable Handler reader;

  private ReadOnlyFields(String fields, @Nullable String newResource) {
    this.fields = List.of(fields.split(" "));
    this.newResource = newResource;
  }

  /** Returns the fields that an update accepts only with their current value. */
  public static ReadOnlyFields inUpdate(String fields) {
    return new ReadOnlyFields(fields, null);
  }

  /**
   * Returns the fields that can be set only after a resource was created.
   *
   * @param pointer the JSON pointer to the new resource, or to an array of them
   */
  public static ReadOnlyFields inCreation(String pointer, String fields) {
    return new ReadOnlyFields(fields, pointer);
  }

  /**
   * Adds the fields that change without the caller's action. They may be stale in a resource that
   * is sent back, which its other fields identify.
   */
  public ReadOnlyFields changing(String names) {
    return changing(names, (_, _, _) -> true);
  }

  /** Adds changing fields for which the resource shows whether a value may be stale. */
  public ReadOnlyFields changing(String names, Tolerance mayBeStale) {
    Stream.of(names.split(" ")).forEach(name -> changing.put(name, mayBeStale));
    return this;
  }

  /** Recognizes the unchanged fields that are sent in one form and returned in another. */
  public ReadOnlyFields equivalentIf(Tolerance isEquivalent) {
    equivalent = isEquivalent;
    return this;
  }

  /** Names the operation or field that the caller should use instead, for the error message. */
  public ReadOnlyFields instead(String field, String alternative) {
    advice.put(field, "Use " + alternative + ".");
    return this;
  }

  /** Sets the default of a field as a function of the new resource, if it is not blank. */
  public ReadOnlyFields defaultValue(String field, Function<JsonNode, String> value) {
    defaults.put(field, value);
    return this;
  }

  /**
   * Reads the resource with this handler instead of the GET endpoint of the same path. It must
   * withhold what the caller may not read.
   */
  public ReadOnlyFields readWith(Endpoint.Handler handler) {
    reader = handler;
    return this;
  }

  Endpoint.@Nullable Handler reader() {
    return reader;
  }

  void check(ApiRequest request, String path, CurrentValues current) {
    JsonNode body = parse(request);
    if (newResource == null) {
      List<String> sent =
          Stream.concat(fields.stream(), changing.keySet().stream())
              .filter(body::hasNonNull)
              .toList();
      reject(
          current.findChanged(request, path, body, sent, this::tolerates), "changed", "Omit it.");
    } else {
      reject(findSet(body.at(newResource)), "set", "Omit it, or set it with PATCH afterwards.");
    }
  }

  private boolean tolerates(String field, JsonNode sent, JsonNode current) {
    Tolerance mayBeStale = changing.get(field);
    return equivalent.accepts(field, sent, current)
        || (mayBeStale != null
            && fields.stream().anyMatch(sent::hasNonNull)
            && mayBeStale.accepts(field, sent, current));
  }

  private void reject(List<String> rejected, String verb, String defaultAdvice) {
    if (!rejected.isEmpty()) {
      String field = rejected.getFirst();
      throw ApiException.invalid(
          "%s cannot be %s by this operation. %s"
              .formatted(field, verb, advice.getOrDefault(field, defaultAdvice)));
    }
  }

  private List<String> findSet(JsonNode target) {
    List<JsonNode> resources = target.isArray() ? target.valueStream().toList() : List.of(target);
    return fields.stream()
        .filter(field -> !resources.stream().allMatch(resource -> isDefault(resource, field)))
        .toList();
  }

  private boolean isDefault(JsonNode resource, String field) {
    JsonNode value = resource.path(field);
    Function<JsonNode, String> declared = defaults.get(field);
    return CurrentValues.isBlank(value)
        || (declared != null && value.asText().equals(declared.apply(resource)));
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
