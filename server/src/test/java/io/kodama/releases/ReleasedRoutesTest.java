package io.kodama.releases;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.docs.ApiSpecification;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Checks that the HTTP API of every release still exists. It compares the specification, which
 * {@code OpenApiIT} verifies against the server.
 */
class ReleasedRoutesTest {

  private static final Set<String> METHODS =
      Set.of("get", "head", "options", "put", "post", "patch", "delete");

  /** Statuses that any operation may return. */
  private static final Set<String> GENERIC_STATUSES = Set.of("408", "413", "500", "503");

  private final ApiSpecification description = ApiSpecification.lenient("openapi.yaml");

  @Test
  void shouldKeepAllReleasedRoutes() {
    SortedMap<String, List<String>> routes = new TreeMap<>();
    String base = description.at("/servers/0/url").textValue();
    for (Map.Entry<String, JsonNode> path : description.at("/paths").properties()) {
      String full = path.getValue().has("servers") ? path.getKey() : base + path.getKey();
      for (Map.Entry<String, JsonNode> part : path.getValue().properties()) {
        if (METHODS.contains(part.getKey())) {
          routes.put(
              part.getKey().toUpperCase(Locale.ROOT) + " " + full,
              lines(path.getValue(), part.getValue()));
        }
      }
    }

    CompatibilityList.assertCompatible("routes.txt", routes, new FieldCompatibility());
  }

  private List<String> lines(JsonNode path, JsonNode operation) {
    List<String> lines = new ArrayList<>(FieldCompatibility.list("open to", openTo(operation)));
    SchemaFieldExtractor sent = new SchemaFieldExtractor(description, true);
    for (JsonNode parameters : List.of(path.path("parameters"), operation.path("parameters"))) {
      for (JsonNode reference : parameters) {
        JsonNode parameter = description.resolve(reference);
        if (parameter.get("in").textValue().equals("query")) {
          String name = "?" + parameter.get("name").textValue();
          boolean optional = !parameter.path("required").asBoolean();
          lines.add(
              FieldCompatibility.requestLine(sent.named(name, optional, parameter.get("schema"))));
        }
      }
    }
    JsonNode body = operation.at("/requestBody/content/application~1json/schema");
    sent.of(body).forEach(field -> lines.add(FieldCompatibility.requestLine(field)));
    SortedMap<String, SchemaField> given = new TreeMap<>();
    Set<String> answers = new TreeSet<>();
    Set<String> errors = new TreeSet<>();
    for (Map.Entry<String, JsonNode> response : operation.get("responses").properties()) {
      JsonNode content = description.resolve(response.getValue()).path("content");
      if (response.getKey().startsWith("2")) {
        answers.add(response.getKey());
        new SchemaFieldExtractor(description, false)
            .of(content.path("application/json").path("schema"))
            .forEach(field -> given.merge(field.name(), field, SchemaField::merge));
      } else if (!GENERIC_STATUSES.contains(response.getKey())) {
        errors.addAll(refusals(response.getKey(), content));
      }
    }
    lines.addAll(FieldCompatibility.list("answers", answers));
    given.values().forEach(field -> lines.add(FieldCompatibility.responseLine(field)));
    lines.addAll(FieldCompatibility.list("refuses", errors));
    return lines;
  }

  private Set<String> openTo(JsonNode operation) {
    Set<String> who = new TreeSet<>();
    JsonNode own = operation.path("security");
    for (JsonNode scheme : own.isMissingNode() ? description.at("/security") : own) {
      who.add(scheme.isEmpty() ? "everybody" : scheme.fieldNames().next());
    }
    return who;
  }

  private static Set<String> refusals(String status, JsonNode content) {
    Set<String> errors = new TreeSet<>();
    JsonNode code = content.at("/application~1problem+json/schema/properties/code");
    if (code.has("const")) {
      errors.add(status + " " + code.get("const").textValue());
    }
    code.path("enum").forEach(word -> errors.add(status + " " + word.textValue()));
    return errors;
  }
}
