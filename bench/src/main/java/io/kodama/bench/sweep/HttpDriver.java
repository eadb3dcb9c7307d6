package io.kodama.bench.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Calls the HTTP API, the Slack API and the MCP endpoint. */
final class HttpDriver implements Driver {

  private static final Pattern HEADERS = Pattern.compile("<(.*?)> ?(.*)");

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final URI server;

  HttpDriver(URI server) {
    this.server = server;
  }

  @Override
  public Reply call(String token, Step step) throws IOException, InterruptedException {
    HttpRequest.Builder request = request(step).timeout(TIMEOUT);
    if (!token.isEmpty()) {
      request.header("Authorization", "Bearer " + token);
    }
    long start = System.nanoTime();
    HttpResponse<byte[]> response =
        http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    long nanos = System.nanoTime() - start;
    JsonNode body = parse(response);
    if (!isExpected(step, response.statusCode(), body)) {
      throw new IOException(response.statusCode() + " " + body);
    }
    return new Reply(nanos, body);
  }

  private HttpRequest.Builder request(Step step) {
    String arguments = step.argument().isEmpty() ? "{}" : step.argument();
    return switch (step.through()) {
      case SLACK -> request("POST", "~/slack/api/" + step.operation(), arguments);
      case MCP ->
          request(
              "POST",
              "/mcp",
              """
              <Accept: application/json, text/event-stream> {"jsonrpc": "2.0", "id": 1, \
              "method": "tools/call", "params": {"name": "%s", "arguments": %s}}\
              """
                  .formatted(step.operation(), arguments));
      default -> request(step.verb(), step.operation(), step.argument());
    };
  }

  private HttpRequest.Builder request(String method, String target, String argument) {
    String path = target.startsWith("~") ? target.substring(1) : "/api/v1" + target;
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(URI.create(server + path).toASCIIString()));
    Matcher headers = HEADERS.matcher(argument);
    boolean hasHeaders = headers.matches();
    SampleBody body = SampleBody.of(hasHeaders ? headers.group(2) : argument);
    if (body.bytes().length > 0) {
      request.header("Content-Type", body.contentType());
    }
    if (hasHeaders) {
      for (String header : headers.group(1).split("; ", -1)) {
        String[] pair = header.split(": ", 2);
        request.setHeader(pair[0], pair[1]);
      }
    }
    return request.method(method, HttpRequest.BodyPublishers.ofByteArray(body.bytes()));
  }

  /** Adds the {@code Location} header as a field, so that a step can capture it. */
  private static JsonNode parse(HttpResponse<byte[]> response) throws IOException {
    boolean isJson = response.headers().firstValue("Content-Type").orElse("").contains("json");
    JsonNode body = isJson ? JSON.readTree(response.body()) : JSON.createObjectNode();
    if (body instanceof ObjectNode object) {
      response.headers().firstValue("Location").ifPresent(url -> object.put("location", url));
    }
    return body;
  }

  private static boolean isExpected(Step step, int status, JsonNode body) {
    if (!step.expected().isEmpty()) {
      return step.expected().equals(String.valueOf(status));
    }
    return status / 100 == 2
        && switch (step.through()) {
          case SLACK -> body.path("ok").asBoolean();
          case MCP -> body.has("result") && !body.at("/result/isError").asBoolean();
          default -> true;
        };
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
