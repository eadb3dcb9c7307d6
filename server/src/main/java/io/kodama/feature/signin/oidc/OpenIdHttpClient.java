package io.kodama.feature.signin.oidc;

import com.nimbusds.jose.util.Resource;
import com.nimbusds.jose.util.ResourceRetriever;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPRequestSender;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.http.ReadOnlyHTTPRequest;
import com.nimbusds.oauth2.sdk.http.ReadOnlyHTTPResponse;
import io.kodama.platform.outbound.HttpClients;
import io.kodama.platform.runtime.Json;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.runtime.UntrustedCertificate;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP client for identity providers. It limits each response to a few seconds and 512 KiB, and
 * does not follow redirects. Thread-safe and blocking.
 */
final class OpenIdHttpClient implements HTTPRequestSender, ResourceRetriever {

  private static final Duration TIMEOUT = Duration.ofSeconds(8);
  private static final int MAX_RESPONSE_BYTES = 512 * 1024;

  private @Nullable HttpClient client;

  /** Builds the client on first use, because initializing TLS would delay startup. */
  private synchronized HttpClient client() {
    if (client == null) {
      client =
          HttpClients.create(
              Duration.ofSeconds(4),
              builder ->
                  builder.executor(
                      Executors.newThreadPerTaskExecutor(
                          Thread.ofVirtual().name("openid-", 0).factory())));
    }
    return client;
  }

  @Override
  public Resource retrieveResource(URL url) throws IOException {
    HttpResponse<String> response =
        exchange(HttpRequest.newBuilder(URI.create(url.toString())).build());
    if (response.statusCode() != 200) {
      throw new IOException(url + " returned HTTP " + response.statusCode());
    }
    return new Resource(response.body(), "application/json");
  }

  @Override
  public ReadOnlyHTTPResponse send(ReadOnlyHTTPRequest request) throws IOException {
    String body = request.getBody();
    HttpRequest.Builder builder =
        HttpRequest.newBuilder(request.getURI())
            .method(
                request.getMethod().name(),
                body == null || request.getMethod() == HTTPRequest.Method.GET
                    ? BodyPublishers.noBody()
                    : BodyPublishers.ofString(body));
    request
        .getHeaderMap()
        .forEach((name, values) -> values.forEach(value -> builder.header(name, value)));
    HttpResponse<String> response = exchange(builder.build());
    HTTPResponse converted = new HTTPResponse(response.statusCode());
    try {
      converted.setContentType(response.headers().firstValue("Content-Type").orElse("text/plain"));
    } catch (ParseException e) {
      throw new IOException("the response has a malformed Content-Type", e);
    }
    converted.setBody(response.body());
    return converted;
  }

  private HttpResponse<String> exchange(HttpRequest request) throws IOException {
    CompletableFuture<HttpResponse<String>> response =
        client()
            .sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofString(), MAX_RESPONSE_BYTES));
    try {
      HttpResponse<String> received = response.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      if (Json.isTooComplex(received.body())) {
        throw new IOException(
            request.uri().getHost() + " returned JSON with too many values or levels");
      }
      return received;
    } catch (ExecutionException e) {
      String reason = UntrustedCertificate.explain(e).orElse(StartupException.rootMessage(e));
      throw new IOException(
          "The request to %s failed: %s".formatted(request.uri().getHost(), reason), e.getCause());
    } catch (TimeoutException e) {
      throw new IOException(request.uri().getHost() + " timed out", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      response.cancel(true);
    }
  }
}
