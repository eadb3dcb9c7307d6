package io.kodama.feature.models;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.feature.models.ModelException.Reason;
import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.outbound.ConnectionReport;
import io.kodama.platform.runtime.Json;
import io.kodama.platform.runtime.UntrustedCertificate;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/**
 * Sends requests to a model's server, and explains their failures. An administrator chose the URL,
 * so private addresses are allowed. Thread-safe; blocks.
 */
record ModelHttpClient(BoundedHttpClient http) implements AutoCloseable {
  private static final int MAX_RESPONSE_BYTES = 2 << 20;

  /** Matches the errors of llama.cpp, vLLM, OpenAI, Anthropic and Gemini. */
  private static final Pattern CONTEXT_EXCEEDED =
      Pattern.compile(
          "exceed_context_size|context[ _](length|size|window)|maximum model length|prompt is too long|exceeds the maximum number of tokens",
          Pattern.CASE_INSENSITIVE);

  ModelHttpClient(Duration timeout) {
    this(new BoundedHttpClient(timeout, MAX_RESPONSE_BYTES));
  }

  /**
   * Returns the JSON object of a successful response.
   *
   * @throws ModelException otherwise
   */
  JsonNode send(HttpRequest.Builder request) {
    HttpResponse<String> response;
    try {
      response = http.call(request.build());
    } catch (IOException e) {
      throw explain(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ModelException(Reason.UNREACHABLE, "The server is stopping.");
    }
    if (response.statusCode() / 100 != 2) {
      throw explain(response.statusCode(), response.body());
    }
    return parseObject(response.body())
        .orElseThrow(
            () ->
                new ModelException(Reason.BAD_ANSWER, "The response is not JSON. Check the URL."));
  }

  /** Discards the parser's error, which would quote the text. */
  static Optional<JsonNode> parseObject(String text) {
    try {
      return Json.isTooComplex(text)
          ? Optional.empty()
          : Optional.of(Json.JSON.readTree(text)).filter(JsonNode::isObject);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static ModelException explain(IOException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof TimeoutException) {
        return new ModelException(Reason.TIMED_OUT, "The model did not respond in time.");
      }
    }
    return new ModelException(
        Reason.UNREACHABLE,
        UntrustedCertificate.explain(failure)
            .or(() -> ConnectionReport.explainNetwork(failure))
            .orElse(
                "The connection failed or broke off. Check the port, outbound.proxy, and whether the URL needs http or https."));
  }

  private static ModelException explain(int status, String body) {
    boolean isTooLong =
        status == 413
            || ((status == 400 || status == 422 || status == 500)
                && CONTEXT_EXCEEDED.matcher(body).find());
    String cause =
        switch (status) {
          case 301, 302, 303, 307, 308 -> "The endpoint redirects. Enter the final URL";
          case 401, 403 -> "The endpoint rejected the API key";
          case 404, 405 -> "The endpoint does not have this path or model";
          case 402, 429 -> "The endpoint's rate limit or quota is exhausted";
          case 503 -> "The endpoint is overloaded or still loading the model";
          default ->
              isTooLong ? "The input is too long for the model" : "The endpoint rejected the call";
        };
    return new ModelException(
        isTooLong ? Reason.TOO_LONG : Reason.REJECTED,
        "%s (HTTP %d).".formatted(cause, status),
        status,
        body);
  }

  @Override
  public void close() {
    http.close();
  }
}
