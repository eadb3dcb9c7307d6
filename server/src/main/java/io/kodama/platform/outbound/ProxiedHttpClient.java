package io.kodama.platform.outbound;

import java.io.IOException;
import java.net.Authenticator;
import java.net.ConnectException;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * Adds the proxy's credentials to requests, and explains the proxy's failures.
 *
 * <p>The JDK sends {@code Proxy-Authorization} only to the proxy, never through a tunnel. An {@link
 * Authenticator} is no alternative, because it turns an origin's 401 response into an exception.
 */
final class ProxiedHttpClient extends HttpClient {

  private static final int AUTHENTICATION_REQUIRED = 407;

  /** The JDK's message for a rejected CONNECT request. The status follows. */
  private static final String TUNNEL_FAILED = "Tunnel failed, got: ";

  private final HttpClient client;
  private final OutboundProxy proxy;

  ProxiedHttpClient(HttpClient.Builder builder, OutboundProxy proxy) {
    this.client = builder.proxy(proxy).build();
    this.proxy = proxy;
  }

  @Override
  public <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> body)
      throws IOException, InterruptedException {
    CompletableFuture<HttpResponse<T>> response = sendAsync(request, body);
    try {
      return response.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e);
    } catch (InterruptedException e) {
      response.cancel(true);
      throw e;
    }
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, HttpResponse.BodyHandler<T> body) {
    return sendAsync(request, body, null);
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request,
      HttpResponse.BodyHandler<T> body,
      HttpResponse.@Nullable PushPromiseHandler<T> pushes) {
    if (!proxy.appliesTo(request.uri())) {
      return client.sendAsync(request, body, pushes);
    }
    HttpRequest.Builder authorized = HttpRequest.newBuilder(request, (_, _) -> true);
    proxy.authorization().ifPresent(value -> authorized.setHeader("Proxy-Authorization", value));
    return client
        .sendAsync(
            authorized.build(),
            head -> {
              requireAuthenticated(head.statusCode());
              return body.apply(head);
            },
            pushes)
        .handle(
            (response, failure) -> {
              if (failure != null) {
                throw new CompletionException(explain(failure, request.uri()));
              }
              requireAuthenticated(
                  response.statusCode()); // the response to CONNECT skips the body handler
              return response;
            });
  }

  private void requireAuthenticated(int status) {
    if (status == AUTHENTICATION_REQUIRED) {
      throw new CompletionException(
          new ProxyException(proxy, "requires valid credentials (HTTP 407): check outbound.proxy"));
    }
  }

  private Throwable explain(Throwable failure, URI target) {
    if (failure instanceof CompletionException && failure.getCause() != null) {
      return explain(failure.getCause(), target);
    }
    if (failure instanceof ConnectException) {
      return new ProxyException(proxy, "is not reachable: check outbound.proxy");
    }
    String message = String.valueOf(failure.getMessage());
    return message.startsWith(TUNNEL_FAILED)
        ? new ProxyException(
            proxy,
            "did not connect to %s (HTTP %s): check the proxy's rules and log"
                .formatted(target.getHost(), message.substring(TUNNEL_FAILED.length())))
        : failure;
  }

  @Override
  public Optional<CookieHandler> cookieHandler() {
    return client.cookieHandler();
  }

  @Override
  public Optional<Duration> connectTimeout() {
    return client.connectTimeout();
  }

  @Override
  public HttpClient.Redirect followRedirects() {
    return client.followRedirects();
  }

  @Override
  public Optional<ProxySelector> proxy() {
    return client.proxy();
  }

  @Override
  public SSLContext sslContext() {
    return client.sslContext();
  }

  @Override
  public SSLParameters sslParameters() {
    return client.sslParameters();
  }

  @Override
  public Optional<Authenticator> authenticator() {
    return client.authenticator();
  }

  @Override
  public HttpClient.Version version() {
    return client.version();
  }

  @Override
  public Optional<Executor> executor() {
    return client.executor();
  }

  @Override
  public void shutdown() {
    client.shutdown();
  }

  @Override
  public void shutdownNow() {
    client.shutdownNow();
  }

  @Override
  public boolean isTerminated() {
    return client.isTerminated();
  }

  @Override
  public boolean awaitTermination(Duration duration) throws InterruptedException {
    return client.awaitTermination(duration);
  }
}
