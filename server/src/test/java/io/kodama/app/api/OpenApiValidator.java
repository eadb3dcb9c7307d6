package io.kodama.app.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.kodama.core.rest.Api;
import io.kodama.docs.ApiSpecification;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Validates each test exchange against {@code docs/openapi.yaml}: the response must have a
 * documented status and schema, and a successful request must match its description.
 */
public final class OpenApiValidator {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String FILE = "openapi.yaml";

  private final ApiSpecification requests = ApiSpecification.lenient(FILE);
  private final ApiSpecification responses = ApiSpecification.strict(FILE);
  private final List<Operation> operations = new ArrayList<>();

  /**
   * An operation of the description.
   *
   * @param path the request path, with parameters in braces
   */
  public record Operation(String method, String path, String pointer, Pattern form) {

    public String name() {
      return method + " " + path;
    }

    private boolean matchesPath(String requested) {
      return form.matcher(requested).matches();
    }
  }

  OpenApiValidator() {
    responses
        .at("/paths")
        .properties()
        .forEach(path -> path.getValue().properties().forEach(part -> add(path.getKey(), part)));
    operations.sort(Comparator.comparing((Operation o) -> o.path().contains("{")));
  }

  private void add(String path, Map.Entry<String, JsonNode> part) {
    if (!List.of("head", "get", "put", "post", "patch", "delete").contains(part.getKey())) {
      return;
    }
    String at = "/paths/" + path.replace("/", "~1");
    String full =
        responses.at(at).has("servers") ? path : responses.at("/servers/0/url").textValue() + path;
    Pattern pattern = Pattern.compile(full.replaceAll("[{][a-z_]+[}]", "[^/]+"));
    String method = part.getKey().toUpperCase(Locale.ROOT);
    operations.add(new Operation(method, full, at + "/" + part.getKey(), pattern));
  }

  public List<Operation> operations() {
    return List.copyOf(operations);
  }

  /** Maps each deprecated alias to the operation that its description names. */
  Map<Operation, Operation> deprecatedAliases() {
    Map<Operation, Operation> aliases = new HashMap<>();
    for (Operation alias : operations) {
      JsonNode node = requests.at(alias.pointer());
      if (node.path("deprecated").asBoolean()) {
        for (Operation other : operations) {
          String name = other.name().replace(Api.BASE, "");
          if (node.path("description").asText().equals("Deprecated alias of `" + name + "`.")) {
            aliases.put(alias, other);
          }
        }
      }
    }
    return aliases;
  }

  /** Returns the documented statuses of an operation. */
  List<String> statuses(Operation operation) {
    List<String> statuses = new ArrayList<>();
    responses.at(operation.pointer() + "/responses").fieldNames().forEachRemaining(statuses::add);
    return statuses;
  }

  /** Returns the body of the operation's first example, or null if it has none. */
  @Nullable String exampleBody(Operation operation) {
    JsonNode examples =
        requests.at(operation.pointer() + "/requestBody/content/application~1json/examples");
    return examples.isMissingNode()
        ? null
        : requests.resolve(examples.iterator().next()).get("value").toString();
  }

  boolean requiresBody(Operation operation) {
    return requests.at(operation.pointer() + "/requestBody/required").asBoolean();
  }

  public boolean hasRequestBody(Operation operation) {
    return !responses.at(operation.pointer() + "/requestBody").isMissingNode();
  }

  /**
   * Returns the security schemes that an operation accepts, or an empty list for a public
   * operation.
   */
  public List<String> securitySchemes(Operation operation) {
    JsonNode own = responses.at(operation.pointer() + "/security");
    JsonNode schemes = own.isMissingNode() ? responses.at("/security") : own;
    List<String> names = new ArrayList<>();
    for (JsonNode alternative : schemes) {
      if (alternative.isEmpty()) {
        return List.of();
      }
      alternative.fieldNames().forEachRemaining(names::add);
    }
    return names;
  }

  /** Throws if an exchange does not match the description. */
  void check(String method, String target, byte @Nullable [] body, TestResponse reply) {
    String path = target.split("\\?", 2)[0];
    String context = method + " " + target + " → " + reply.status() + " " + reply.body();
    Optional<Operation> operation =
        operations.stream()
            .filter(o -> o.method().equals(method) && o.matchesPath(path))
            .findFirst();
    if (operation.isEmpty()) {
      boolean known = operations.stream().anyMatch(o -> o.matchesPath(path));
      assertThat(reply.status()).as(context).isEqualTo(known ? 405 : 404);
      checkResponse(
          context, "/components/responses/" + (known ? "MethodNotAllowed" : "NotFound"), reply);
      return;
    }
    String pointer = operation.get().pointer();
    assertThat(statuses(operation.get())).as(context).contains(Integer.toString(reply.status()));
    checkResponse(context, pointer + "/responses/" + reply.status(), reply);
    if (reply.status() / 100 == 2) {
      checkBody(context, pointer, body);
      checkQuery(context, pointer, target);
    }
  }

  private void checkResponse(String context, String pointer, TestResponse reply) {
    JsonNode described = responses.at(pointer);
    described.path("headers").properties().forEach(header -> checkHeader(context, header, reply));
    if (!described.has("content")) {
      assertThat(reply.body()).as(context).isEmpty();
      return;
    }
    String type = reply.headers().firstValue("Content-Type").orElse("none").split(";", 2)[0];
    if (!described.get("content").has(type) && !type.endsWith("json")) {
      String range = type.replaceFirst("/.*", "/*");
      type = described.get("content").has(range) ? range : "*/*";
    }
    assertThat(described.get("content").has(type)).as(context + " as " + type).isTrue();
    JsonNode schema = described.get("content").get(type).get("schema");
    JsonNode value =
        type.endsWith("json") ? reply.json() : JsonNodeFactory.instance.textNode(reply.body());
    assertThat(responses.validate(schema, value)).as(context).isEmpty();
  }

  private void checkHeader(String context, Map.Entry<String, JsonNode> header, TestResponse reply) {
    Optional<String> value = reply.headers().firstValue(header.getKey());
    if (value.isEmpty() && !header.getValue().path("required").asBoolean(true)) {
      return;
    }
    assertThat(value).as(context + ": " + header.getKey()).isPresent();
    JsonNode schema = responses.resolve(header.getValue()).get("schema");
    assertThat(responses.validate(schema, parameter(schema, value.get()))).as(context).isEmpty();
  }

  private void checkBody(String context, String pointer, byte @Nullable [] body) {
    JsonNode described = requests.at(pointer + "/requestBody");
    boolean absent = body == null || body.length == 0;
    if (described.isMissingNode() || (absent && !described.path("required").asBoolean())) {
      return;
    }
    assertThat(body).as(context).isNotNull();
    if (!described.get("content").has("application/json")) {
      return; // a binary body
    }
    JsonNode schema = described.get("content").get("application/json").get("schema");
    try {
      assertThat(requests.validate(schema, JSON.readTree(body))).as(context).isEmpty();
    } catch (IOException e) {
      throw new AssertionError(context, e);
    }
  }

  private void checkQuery(String context, String pointer, String target) {
    if (!target.contains("?")) {
      return;
    }
    for (String pair : target.split("\\?", 2)[1].split("&", -1)) {
      String[] parts = pair.split("=", 2);
      JsonNode schema =
          Stream.of(
                  requests.at(pointer + "/parameters"),
                  requests.at(pointer.substring(0, pointer.lastIndexOf('/')) + "/parameters"))
              .flatMap(list -> list.valueStream())
              .map(requests::resolve)
              .filter(parameter -> parameter.path("name").asText().equals(parts[0]))
              .map(parameter -> parameter.get("schema"))
              .findFirst()
              .orElseThrow(
                  () -> new AssertionError(context + ": " + parts[0] + " is not described"));
      String value = URLDecoder.decode(parts[1], StandardCharsets.UTF_8);
      assertThat(requests.validate(schema, parameter(requests.resolve(schema), value)))
          .as(context)
          .isEmpty();
    }
  }

  private static JsonNode parameter(JsonNode schema, String value) {
    if (schema.path("type").asText().equals("boolean") && value.matches("true|false")) {
      return JsonNodeFactory.instance.booleanNode(Boolean.parseBoolean(value));
    }
    return schema.path("type").asText().equals("integer") && value.matches("-?[0-9]{1,30}")
        ? JsonNodeFactory.instance.numberNode(new BigInteger(value))
        : JsonNodeFactory.instance.textNode(value);
  }

  /** The operation's {@code x-permission}; empty if it declares none. */
  String permission(Operation operation) {
    return requests.at(operation.pointer() + "/x-permission").asText();
  }
}
