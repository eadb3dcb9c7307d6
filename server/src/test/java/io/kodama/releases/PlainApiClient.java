package io.kodama.releases;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Calls the HTTP API as a client of any release would. It avoids the current client, which changes
 * together with the server.
 */
public record PlainApiClient(HttpClient http, URI server) {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String BASE = "/api/v1";
  private static final Pattern OTHER_PROTOCOLS =
      Pattern.compile("/(slack|scim|oauth|openid|\\.well-known)/");

  /**
   * An HTTP response.
   *
   * @param body the JSON body; a missing node if there is none; the type and SHA-256 if it is not
   *     JSON
   */
  @SuppressWarnings("ArrayRecordComponent") // The array is never compared.
  public record Response(int status, JsonNode body, HttpHeaders headers, byte[] bytes) {

    /** Returns the body, or fails unless the status is 2xx. */
    public JsonNode requireSuccess() {
      if (status / 100 != 2) {
        throw new AssertionError("refused: " + status + " " + body);
      }
      return body;
    }

    /** Returns the error code, or an empty string. */
    String code() {
      return body.path("code").asText();
    }

    public String text(String field) {
      return requireSuccess().get(field).textValue();
    }
  }

  /**
   * @param path a path under {@code /api/v1}, or the whole path of a Slack, SCIM, OAuth or OpenID
   *     endpoint
   * @param body the JSON fields, or null for no body
   */
  public Response call(
      String method, String path, @Nullable String token, @Nullable Map<String, ?> body) {
    return send(method, path, token, body == null ? null : json(body), Map.of());
  }

  /** Sends a JSON-RPC request to the MCP endpoint. */
  Response mcp(String token, String method, Map<String, ?> parameters) {
    byte[] request =
        json(Map.of("jsonrpc", "2.0", "id", 1, "method", method, "params", parameters));
    return send(
        "POST", "/mcp", token, request, Map.of("Accept", "application/json, text/event-stream"));
  }

  static byte[] json(Map<String, ?> body) {
    return JSON.valueToTree(body).toString().getBytes(StandardCharsets.UTF_8);
  }

  /** Returns the part of a URL after {@code /api/v1}. */
  public static String path(String url) {
    return url.substring(url.indexOf(BASE) + BASE.length());
  }

  /** Sends an arbitrary body. It is declared as JSON unless the headers specify another type. */
  public Response send(
      String method,
      String path,
      @Nullable String token,
      byte @Nullable [] body,
      Map<String, String> headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(
                server.resolve(OTHER_PROTOCOLS.matcher(path).lookingAt() ? path : BASE + path))
            .method(
                method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body))
            .header("Content-Type", "application/json");
    headers.forEach(request::setHeader);
    if (token != null) {
      request.header("Authorization", "Bearer " + token);
    }
    try {
      HttpResponse<byte[]> response = http.send(request.build(), BodyHandlers.ofByteArray());
      return new Response(
          response.statusCode(), body(response), response.headers(), response.body());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private static JsonNode body(HttpResponse<byte[]> response) throws IOException {
    if (response.body().length == 0) {
      return JSON.missingNode();
    }
    String type = response.headers().firstValue("Content-Type").orElse("");
    if (type.contains("json")) {
      return JSON.readTree(response.body());
    }
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(response.body());
      return JSON.createObjectNode()
          .put("content_type", type)
          .put("sha256", HexFormat.of().formatHex(hash));
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError(e);
    }
  }

  public Response get(String path, String token) {
    return call("GET", path, token, null);
  }
}
