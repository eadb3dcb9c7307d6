package io.kodama.platform.outbound;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.kodama.platform.runtime.RemoteText;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP client for untrusted services. It limits the whole exchange to a few seconds and the
 * response to 64 KiB by default, and does not follow redirects, which could lead anywhere.
 * Thread-safe; blocks.
 */
public final class BoundedHttpClient implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_RESPONSE_BYTES = 64 * 1024;
  private static final int MAX_LOGGED_LENGTH = 300;

  /** Browsers choose the hosts, so only this many are tracked. */
  private static final int MAX_HOSTS = 1_000;

  /**
   * The JDK client's error message when a connection has reached its stream limit. Nothing was
   * sent.
   */
  private static final String TOO_MANY_STREAMS = "too many concurrent streams";

  /**
   * The JDK client rejects a 204 that has a body with this message, before it reports the status.
   */
  private static final String BODY_WITH_204 = "unexpected content length header with 204 response";

  private final @Nullable SSLContext tls;
  private final Duration timeout;
  private final Waiter waiter;
  private final int maxResponseBytes;
  private @Nullable HttpClient client;
  private boolean closed;

  private final Cache<String, HostConcurrencyLimiter> hosts =
      Caffeine.newBuilder().maximumSize(MAX_HOSTS).executor(Runnable::run).build();

  /** Waits for a response. Tests replace it to trigger a timeout without waiting. */
  public interface Waiter {
    HttpResponse<String> await(
        CompletableFuture<HttpResponse<String>> response, long timeout, TimeUnit unit)
        throws ExecutionException, InterruptedException, TimeoutException;
  }

  /** Uses the JVM's trust store and a timeout of ten seconds. */
  public BoundedHttpClient() {
    this(TIMEOUT);
  }

  /**
   * @param timeout covers the whole exchange
   */
  public BoundedHttpClient(Duration timeout) {
    this(timeout, MAX_RESPONSE_BYTES);
  }

  public BoundedHttpClient(Duration timeout, int maxResponseBytes) {
    this(null, timeout, Future::get, maxResponseBytes);
  }

  /**
   * @param tls null for the JVM's default trust store
   * @param timeout covers the whole exchange
   */
  public BoundedHttpClient(@Nullable SSLContext tls, Duration timeout, Waiter waiter) {
    this(tls, timeout, waiter, MAX_RESPONSE_BYTES);
  }

  private BoundedHttpClient(
      @Nullable SSLContext tls, Duration timeout, Waiter waiter, int maxResponseBytes) {
    this.maxResponseBytes = maxResponseBytes;
    this.waiter = waiter;
    this.timeout = timeout;
    this.tls = tls;
  }

  private void configure(HttpClient.Builder builder) {
    builder
        .version(HttpClient.Version.HTTP_2)
        .executor(
            Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("outbound-http-", 0).factory()));
    if (tls != null) {
      builder.sslContext(tls);
    }
  }

  /** Builds the client on first use, because loading the trust store would delay startup. */
  private synchronized HttpClient client() throws IOException {
    if (closed) {
      throw new IOException("the HTTP client is closed");
    }
    if (client == null) {
      client = HttpClients.create(Duration.ofSeconds(5), this::configure);
    }
    return client;
  }

  /**
   * Sends a request. It is retried once, on a new connection, if the connection closes before the
   * response begins, because services close idle connections and restart their servers.
   *
   * @throws IOException if there is no response or it is too large
   */
  public HttpResponse<String> call(HttpRequest request) throws IOException, InterruptedException {
    // Without TLS, Java offers HTTP/2 with "Upgrade: h2c". Some servers then drop the body.
    return "http".equalsIgnoreCase(request.uri().getScheme())
        ? callHttp1(request, deadline())
        : call(request, limiterFor(request.uri()), deadline());
  }

  /** Returns the {@link System#nanoTime} at which a call that starts now times out. */
  long deadline() {
    return System.nanoTime() + timeout.toNanos();
  }

  /**
   * Like {@link #call}, but over HTTP/1.1. The call has a dedicated connection and does not wait
   * for other calls.
   */
  HttpResponse<String> callHttp1(HttpRequest request, long deadline)
      throws IOException, InterruptedException {
    return call(overHttp1(request), new HostConcurrencyLimiter(), deadline);
  }

  /**
   * Sends a request that is unsafe to retry. It uses HTTP/1.1, and does not wait for other calls.
   */
  public HttpResponse<String> callOnce(HttpRequest request)
      throws IOException, InterruptedException, TimeoutException {
    return exchange(overHttp1(request), new AtomicInteger(), deadline());
  }

  private static HttpRequest overHttp1(HttpRequest request) {
    return HttpRequest.newBuilder(request, (_, _) -> true)
        .version(HttpClient.Version.HTTP_1_1)
        .build();
  }

  private HttpResponse<String> call(
      HttpRequest request, HostConcurrencyLimiter limiter, long deadline)
      throws IOException, InterruptedException {
    boolean retried = false;
    while (true) {
      limiter.acquire(deadline);
      AtomicInteger status = new AtomicInteger();
      try {
        HttpResponse<String> answer = exchange(request, status, deadline);
        limiter.onResponse();
        return answer;
      } catch (TimeoutException e) {
        limiter.onAbandoned();
        throw withStatus(
            status.get(), new IOException("no response within " + timeout.toMillis() + " ms", e));
      } catch (IOException e) {
        if (TOO_MANY_STREAMS.equals(e.getMessage())) {
          limiter.onStreamLimitExceeded();
          continue;
        }
        limiter.onConnectionLost();
        if (BODY_WITH_204.equals(e.getMessage())) {
          status.set(204);
        }
        if (retried || status.get() != 0) {
          throw withStatus(status.get(), e);
        }
        retried = true;
      } catch (InterruptedException | RuntimeException e) {
        limiter.onAbandoned();
        throw e;
      }
    }
  }

  private static IOException withStatus(int status, IOException failure) {
    return status == 0 ? failure : new IncompleteResponseException(status, failure);
  }

  private HostConcurrencyLimiter limiterFor(URI url) {
    return hosts.get(
        url.getScheme() + "://" + url.getAuthority(), _ -> new HostConcurrencyLimiter());
  }

  /**
   * @param status set when the response begins, even if it then fails
   */
  private HttpResponse<String> exchange(HttpRequest request, AtomicInteger status, long deadline)
      throws IOException, InterruptedException, TimeoutException {
    BodyHandler<String> text = BodyHandlers.limiting(BodyHandlers.ofString(), maxResponseBytes);
    CompletableFuture<HttpResponse<String>> answer =
        client()
            .sendAsync(
                request,
                head -> {
                  status.set(head.statusCode());
                  return text.apply(head);
                });
    try {
      return waiter.await(answer, deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw cause instanceof IOException ioFailure ? ioFailure : new IOException(cause);
    } finally {
      answer.cancel(true);
    }
  }

  /** Returns the default interpretation of a response, for services without specific rules. */
  public static PushOutcome outcome(HttpResponse<String> answer, Instant now) {
    int status = answer.statusCode();
    if (status / 100 == 2) {
      return new PushOutcome.Accepted();
    }
    String description = describe(answer);
    return switch (status) {
      case 404, 410 -> new PushOutcome.Gone(description);
      case 408, 425, 429 ->
          new PushOutcome.RetryLater(description, retryAfter(answer, now).orElse(null));
      default ->
          status >= 500
              ? new PushOutcome.RetryLater(description, retryAfter(answer, now).orElse(null))
              : new PushOutcome.Rejected(description);
    };
  }

  /** Returns the outcome of a call that got no response. */
  public static PushOutcome outcome(IOException failure) {
    return new PushOutcome.RetryLater(RemoteText.sanitize(failure.toString()), null);
  }

  /** Returns the status and the start of the body, for logging. */
  public static String describe(HttpResponse<String> answer) {
    return answer.statusCode() + " " + RemoteText.sanitize(answer.body(), MAX_LOGGED_LENGTH);
  }

  /** Returns {@code Retry-After}: seconds or a date (RFC 9110, section 10.2.3); at most a day. */
  public static Optional<Duration> retryAfter(HttpResponse<String> answer, Instant now) {
    return answer
        .headers()
        .firstValue("Retry-After")
        .flatMap(text -> parseRetryAfter(text.strip(), now))
        .map(wait -> wait.isNegative() ? Duration.ZERO : wait)
        .map(wait -> wait.compareTo(Duration.ofDays(1)) > 0 ? Duration.ofDays(1) : wait);
  }

  private static Optional<Duration> parseRetryAfter(String text, Instant now) {
    if (text.matches("[0-9]{1,9}")) {
      return Optional.of(Duration.ofSeconds(Long.parseLong(text)));
    }
    try {
      Instant then = ZonedDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME).toInstant();
      return Optional.of(Duration.between(now, then));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (client != null) {
      client.shutdownNow();
    }
  }
}
