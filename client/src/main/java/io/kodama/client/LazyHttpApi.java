package io.kodama.client;

import io.kodama.client.http.KodamaApi;
import io.kodama.client.ws.Target;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Provides the HTTP API for the WebSocket client, creating the HTTP client lazily. Thread-safe. */
final class LazyHttpApi implements AutoCloseable {

  private final Supplier<String> token;
  private @Nullable HttpClient http;

  LazyHttpApi(Supplier<String> token) {
    this.token = token;
  }

  /** Returns the API of the given server. */
  synchronized KodamaApi api(Target target) {
    HttpClient client = http;
    if (client == null) {
      HttpClient.Builder builder = HttpClient.newBuilder().connectTimeout(target.timeout());
      if (target.tls() != null) {
        builder.sslContext(target.tls());
      }
      if (target.from() != null) {
        builder.localAddress(target.from());
      }
      client = builder.build();
      http = client;
    }
    URI base = URI.create(target.server().toString().replaceFirst("^ws", "http"));
    return KodamaApi.at(base, client).as(token);
  }

  @Override
  public synchronized void close() {
    if (http != null) {
      http.shutdownNow();
    }
  }
}
