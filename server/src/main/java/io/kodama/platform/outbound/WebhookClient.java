package io.kodama.platform.outbound;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.InstantSource;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Posts signed JSON to URLs that users configured: outgoing webhooks, bot commands and buttons.
 *
 * <p>The timeout of the {@link BoundedHttpClient} covers the whole call, from the DNS lookup to the
 * last byte of the response. Calls use HTTP/1.1, so each has a connection to itself and a slow
 * receiver does not delay other receivers on the same host. Thread-safe; blocks.
 */
public final class WebhookClient implements AutoCloseable {

  private final BoundedHttpClient http;
  private final EgressPolicy egressPolicy;
  private final InstantSource clock;
  private final ExecutorService lookups =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("webhook-dns-", 0).factory());

  /**
   * @param http is closed with this client
   * @param egressPolicy the addresses that may be called
   */
  public WebhookClient(BoundedHttpClient http, EgressPolicy egressPolicy, InstantSource clock) {
    this.http = http;
    this.egressPolicy = egressPolicy;
    this.clock = clock;
  }

  /** The outcome of a call. */
  public sealed interface Result {

    /** The receiver responded with a 2xx status. */
    record Accepted(String body) implements Result {}

    /** The receiver responded with another status. */
    record Rejected(HttpResponse<String> response) implements Result {}

    /** The address is not allowed, or no complete response arrived within the limits. */
    record Failed(String reason) implements Result {}
  }

  /**
   * @param secret the signing secret, as {@link StandardWebhook#newSecret} writes it
   * @param id the {@code webhook-id}, which is the same for each attempt
   * @param body JSON
   */
  public Result post(String url, String secret, String id, byte[] body)
      throws InterruptedException {
    return send(
        StandardWebhook.request(
            URI.create(url), StandardWebhook.key(secret), id, clock.instant(), body));
  }

  /** Sends a request that the caller has signed. */
  public Result send(HttpRequest request) throws InterruptedException {
    URI target = request.uri();
    long deadline = http.deadline();
    try {
      if (!isAllowed(target, deadline)) {
        return new Result.Failed(
            "requests to %s are not allowed: see outbound.allowed-networks"
                .formatted(target.getHost()));
      }
      HttpResponse<String> response = http.callHttp1(request, deadline);
      return response.statusCode() / 100 == 2
          ? new Result.Accepted(response.body())
          : new Result.Rejected(response);
    } catch (IOException e) {
      return new Result.Failed(e.toString());
    }
  }

  /** A DNS lookup cannot be interrupted and would pin the carrier of a virtual thread. */
  private boolean isAllowed(URI target, long deadline) throws IOException, InterruptedException {
    Future<Boolean> lookup = lookups.submit(() -> egressPolicy.allows(target));
    try {
      return lookup.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    } catch (TimeoutException e) {
      throw new IOException("the DNS lookup of " + target.getHost() + " timed out", e);
    }
  }

  @Override
  public void close() {
    lookups.shutdownNow();
    http.close();
  }
}
