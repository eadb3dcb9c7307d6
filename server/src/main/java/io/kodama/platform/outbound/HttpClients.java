package io.kodama.platform.outbound;

import java.net.http.HttpClient;
import java.time.Duration;
import java.util.function.Consumer;

/** Creates every HTTP client, so that each uses {@code outbound.proxy} and its credentials. */
public final class HttpClients {

  private HttpClients() {}

  /**
   * Creates a client that follows no redirects and uses HTTP/1.1. Without TLS, HTTP/2 would add
   * {@code Upgrade: h2c}, on which some servers drop the request body.
   */
  public static HttpClient create(Duration connectTimeout) {
    return create(connectTimeout, _ -> {});
  }

  /** Like {@link #create(Duration)}, with other options. */
  public static HttpClient create(Duration connectTimeout, Consumer<HttpClient.Builder> options) {
    HttpClient.Builder builder =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(connectTimeout);
    options.accept(builder);
    return OutboundProxy.installed()
        .<HttpClient>map(proxy -> new ProxiedHttpClient(builder, proxy))
        .orElseGet(builder::build);
  }
}
