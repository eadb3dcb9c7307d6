package io.kodama.feature.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.InputMutator;
import io.kodama.SeededProperty;
import io.kodama.feature.mcp.McpEndpoint.McpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Malformed JSON-RPC bodies are client errors, in both families of protocol revisions. */
class McpEndpointTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final List<String> VERSIONS =
      List.of("2025-11-25", McpEndpoint.FIRST_STATELESS_VERSION);
  private static final int INTERNAL_ERROR = -32603;

  private static final String META =
      """
      "_meta": {"io.modelcontextprotocol/protocolVersion": "2026-07-28", "io.modelcontextprotocol/clientCapabilities": {}}""";

  private static final Map<String, String> PARAMS =
      Map.of(
          "tools/call", "\"name\": \"echo\", \"arguments\": {\"text\": \"a\"},",
          "tools/list", "\"cursor\": \"a\",",
          "server/discover", "",
          "notifications/cancelled", "\"requestId\": 1,",
          "initialize",
              """
              "protocolVersion": "2025-11-25", "capabilities": {}, "clientInfo": {"name": "a", "version": "1"},""");

  private final McpEndpoint endpoint =
      new McpEndpoint(
          "1",
          "none",
          List.of(
              new McpTool(
                  "echo",
                  "Echo",
                  "Returns its arguments.",
                  Map.of("type", "object"),
                  true,
                  (_, arguments) -> new McpTool.Result(arguments.toString(), false))));

  private McpResponse post(String version, String method, String body) {
    Map<String, String> headers =
        Map.of(McpEndpoint.VERSION_HEADER, version, "Mcp-Method", method, "Mcp-Name", "echo");
    return endpoint.handle("caller", body, headers::get);
  }

  private static JsonNode json(McpResponse reply) {
    try {
      return JSON.readTree(Objects.requireNonNullElse(reply.body(), "{}"));
    } catch (JsonProcessingException e) {
      throw new AssertionError(reply.body(), e);
    }
  }

  private static String request(String method, String params) {
    String id = method.startsWith("notifications/") ? "" : "\"id\": 7,";
    return "{\"jsonrpc\": \"2.0\", %s \"method\": \"%s\", \"params\": {%s %s}}"
        .formatted(id, method, params, META);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                                      | -32700 | null
          {                                                       | -32700 | null
          {"jsonrpc":"2.0","id":1,"method":"ping"} x              | -32700 | null
          null                                                    | -32600 | null
          1                                                       | -32600 | null
          "ping"                                                  | -32600 | null
          []                                                      | -32600 | null
          [{"jsonrpc":"2.0","id":1,"method":"ping"}]              | -32600 | null
          {}                                                      | -32600 | null
          {"id":1,"method":"ping"}                                | -32600 | 1
          {"jsonrpc":"1.0","id":"a","method":"ping"}              | -32600 | "a"
          {"jsonrpc":"2.0","id":1}                                | -32600 | 1
          {"jsonrpc":"2.0","id":1,"method":null}                  | -32600 | 1
          {"jsonrpc":"2.0","method":null}                         | -32600 | null
          {"jsonrpc":"2.0","id":1,"method":5}                     | -32600 | 1
          {"jsonrpc":"2.0","id":null,"method":"ping"}             | -32600 | null
          {"jsonrpc":"2.0","id":{},"method":"ping"}               | -32600 | null
          {"jsonrpc":"2.0","id":1.5,"method":"ping"}              | -32600 | null
          {"jsonrpc":"2.0","id":1,"method":"ping","params":[]}    | -32600 | 1
          """)
  void shouldRejectMalformedMessages(String body, int code, String id) {
    for (String version : VERSIONS) {
      McpResponse reply = post(version, "ping", body);

      assertThat(reply.status()).isEqualTo(400);
      assertThat(json(reply).at("/error/code").intValue()).isEqualTo(code);
      assertThat(json(reply).get("id")).hasToString(id);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"_meta", "protocolVersion", "clientCapabilities"})
  void shouldRejectStatelessRequestWithoutMetadata(String field) {
    String body = request("tools/list", "").replace(field, "other");

    McpResponse reply = post(McpEndpoint.FIRST_STATELESS_VERSION, "tools/list", body);

    assertThat(reply.status()).isEqualTo(400);
    assertThat(json(reply).at("/error/code").intValue()).isEqualTo(-32602);
    assertThat(json(reply).get("id").intValue()).isEqualTo(7);
  }

  @Test
  void shouldOmitNullAndEmptyArguments() {
    String params =
        """
    "name": "echo", "arguments": {"query": null, "cursor": "", "limit": 5.0},""";
    for (String version : VERSIONS) {
      JsonNode reply = json(post(version, "tools/call", request("tools/call", params)));
      assertThat(reply.at("/result/content/0/text").asText())
          .as("%s", reply)
          .isEqualTo("{limit=5}");
    }
  }

  @Test
  void shouldDeclareThatToolsAreNotDestructive() {
    for (String version : VERSIONS) {
      JsonNode reply = json(post(version, "tools/list", request("tools/list", "")));
      assertThat(reply.at("/result/tools/0/annotations/destructiveHint")).hasToString("false");
    }
  }

  @Test
  void shouldRejectDeepNesting() {
    String deep = "\"arguments\": " + "{\"a\":".repeat(20_000) + "1" + "}".repeat(20_000) + ",";

    assertThat(
            post(McpEndpoint.FIRST_STATELESS_VERSION, "tools/call", request("tools/call", deep))
                .status())
        .isEqualTo(400);
  }

  @ParameterizedTest
  @ValueSource(strings = {"tools/call", "initialize"})
  void shouldReportMissingParameters(String method) {
    McpResponse reply =
        post(
            "2025-11-25",
            method,
            "{\"jsonrpc\":\"2.0\",\"id\":7,\"method\":\"%s\"}".formatted(method));

    assertThat(json(reply).at("/error/code").intValue()).as(reply.body()).isEqualTo(-32602);
    assertThat(json(reply).get("id").intValue()).isEqualTo(7);
  }

  @Test
  void shouldNeverReturnInternalErrorForMutatedRequest() {
    for (String version : VERSIONS) {
      String call = request("tools/call", Objects.requireNonNull(PARAMS.get("tools/call")));
      assertThat(post(version, "tools/call", call).body()).contains("text=a");
      PARAMS.forEach(
          (method, params) ->
              SeededProperty.check(
                  random -> {
                    String body =
                        new String(
                            InputMutator.mutateJson(random, request(method, params)),
                            StandardCharsets.UTF_8);
                    McpResponse reply = post(version, method, body);
                    assertThat(reply.status()).as(body).isIn(200, 202, 400, 404);
                    assertThat(json(reply).at("/error/code").intValue())
                        .as("%s: %s", body, reply.body())
                        .isNotEqualTo(INTERNAL_ERROR);
                  }));
    }
  }
}
