package io.kodama.app.scale;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.SharedRows;
import io.kodama.docs.ApiSpecification;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Generates requests for each GET operation of the OpenAPI description that returns an array. */
final class ListRequests {

  /**
   * @param target the path and query, with the variables of {@code organization.sql}
   * @param maxLimit 0 if the operation has no {@code limit}
   */
  record Request(String operation, String target, int maxLimit) {
    Request with(String parameter) {
      return new Request(
          operation, target + (target.contains("?") ? "&" : "?") + parameter, maxLimit);
    }
  }

  private static final ApiSpecification API = ApiSpecification.lenient("openapi.yaml");
  private static final String ORDER_FILTERS = "(order|state|preview)=.*";
  private static final Set<String> PAGING = Set.of("limit", "cursor");

  /** Selects one item, and excludes sorting and filters. */
  private static final String LOOKUP = "external_id=";

  /**
   * The values of the parameters that are neither enums nor booleans, by name or by operation and
   * name. A filter has a common and a rare value.
   */
  private static final Map<String, String> VALUES = SharedRows.LIST_PARAMETERS.map();

  private ListRequests() {}

  /**
   * @param everyOrder whether to combine all filters with all sort orders, instead of only the
   *     filters of {@link #ORDER_FILTERS}
   */
  static List<Request> all(boolean everyOrder) {
    List<Request> requests = new ArrayList<>();
    for (Map.Entry<String, JsonNode> path : API.at("/paths").properties()) {
      JsonNode get = path.getValue().path("get");
      JsonNode success = API.resolve(get.path("responses").path("200"));
      if (success.path("content").valueStream().anyMatch(type -> hasArray(type.path("schema")))) {
        List<JsonNode> parameters =
            Stream.of(path.getValue(), get)
                .flatMap(owner -> owner.path("parameters").valueStream())
                .map(API::resolve)
                .toList();
        requests.addAll(
            variants(get.path("operationId").asText(), path.getKey(), parameters, everyOrder));
      }
    }
    return requests;
  }

  private static boolean hasArray(JsonNode reference) {
    JsonNode schema = API.resolve(reference);
    return isArray(schema)
        || schema.path("properties").valueStream().anyMatch(ListRequests::isArray)
        || schema.path("allOf").valueStream().anyMatch(ListRequests::hasArray);
  }

  private static boolean isArray(JsonNode schema) {
    return API.resolve(schema).path("type").toString().contains("array");
  }

  /** The plain request and one for each value of each parameter. */
  private static List<Request> variants(
      String operation, String path, List<JsonNode> parameters, boolean everyOrder) {
    List<String> required = new ArrayList<>();
    List<String> sorts = new ArrayList<>();
    List<String> filters = new ArrayList<>();
    int maxLimit = 0;
    for (JsonNode parameter : parameters) {
      String name = parameter.path("name").asText();
      JsonNode schema = API.resolve(parameter.path("schema"));
      String place = parameter.path("in").asText();
      if (PAGING.contains(name)) {
        maxLimit = Math.max(maxLimit, schema.path("maximum").asInt());
      } else if (place.equals("path")) {
        path = path.replace("{" + name + "}", values(operation, name, schema).getFirst());
      } else if (place.equals("query")) {
        List<String> kind =
            parameter.path("required").asBoolean()
                ? required
                : name.equals("sort") ? sorts : filters;
        values(operation, name, schema).forEach(value -> kind.add(name + "=" + value));
      }
    }
    Request plain = new Request(operation, path, maxLimit);
    for (String parameter : required) {
      plain = plain.with(parameter);
    }
    List<String> lookups = filters.stream().filter(filter -> filter.startsWith(LOOKUP)).toList();
    filters.removeAll(lookups);
    List<Request> requests = new ArrayList<>();
    for (Request sorted :
        sorts.isEmpty() ? List.of(plain) : sorts.stream().map(plain::with).toList()) {
      boolean allFilters = everyOrder || requests.isEmpty();
      requests.add(sorted);
      filters.stream()
          .filter(filter -> allFilters || filter.matches(ORDER_FILTERS))
          .forEach(filter -> requests.add(sorted.with(filter)));
    }
    lookups.stream().map(plain::with).forEach(requests::add);
    return requests;
  }

  private static List<String> values(String operation, String name, JsonNode schema) {
    if (schema.has("enum")) {
      return schema.get("enum").valueStream().map(JsonNode::asText).toList();
    }
    if (schema.path("type").asText().equals("boolean")) {
      return List.of("true", "false");
    }
    String values = VALUES.getOrDefault(operation + "." + name, VALUES.get(name));
    if (values == null) {
      throw new AssertionError(
          "add " + operation + "." + name + " to `list_parameters` in shared-tests.yaml");
    }
    return List.of(values.split(" "));
  }
}
