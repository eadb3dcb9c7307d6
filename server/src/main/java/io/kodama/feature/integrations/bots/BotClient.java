package io.kodama.feature.integrations.bots;

import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.outbound.EgressPolicy;
import io.kodama.platform.outbound.FairShareLimiter;
import io.kodama.platform.outbound.StandardWebhook;
import io.kodama.platform.outbound.WebhookClient;
import io.kodama.platform.outbound.WebhookClient.Result;
import java.time.Duration;
import java.time.InstantSource;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Calls bots and webhooks for commands and buttons while the user waits. A call times out after
 * five seconds. Concurrent calls are limited in total, per integration and per user; a call beyond
 * a limit is rejected immediately. Thread-safe; blocks.
 */
public final class BotClient implements AutoCloseable {

  /** The maximum number of concurrent calls by one user. */
  public static final int MAX_CALLS_PER_USER = 8;

  /** The maximum number of concurrent calls to one integration. */
  public static final int MAX_CALLS_PER_INTEGRATION = 24;

  /** The response to a submission can contain a whole view. */
  static final int MAX_RESPONSE_BYTES = 256 * 1024;

  private static final int MAX_CALLS = 64;
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final WebhookClient client;
  private final FairShareLimiter<Long> users =
      new FairShareLimiter<>(MAX_CALLS, MAX_CALLS_PER_USER);
  private final FairShareLimiter<Object> integrations =
      new FairShareLimiter<>(MAX_CALLS, MAX_CALLS_PER_INTEGRATION);

  /**
   * @param egressPolicy the addresses that may be called
   */
  public BotClient(EgressPolicy egressPolicy, InstantSource clock) {
    this(
        new WebhookClient(new BoundedHttpClient(TIMEOUT, MAX_RESPONSE_BYTES), egressPolicy, clock));
  }

  BotClient(WebhookClient client) {
    this.client = client;
  }

  /** The outcome of a call. */
  public sealed interface CallResult {

    /**
     * @param body may be empty
     */
    record Responded(String body) implements CallResult {}

    /**
     * @param reason the reason, for the integration's maintainer
     */
    record Failed(String reason) implements CallResult {}

    /** The integration responded with an error status. */
    record Rejected(String reason) implements CallResult {}

    /** Too many calls are in progress. */
    record Busy() implements CallResult {}

    static CallResult of(Result result) {
      return switch (result) {
        case Result.Accepted(String body, String bodyError) ->
            bodyError == null ? new Responded(body.strip()) : new Failed(bodyError);
        case Result.Rejected(var response) ->
            new Rejected("The bot returned " + BoundedHttpClient.describe(response).strip());
        case Result.Failed(String reason) -> new Failed(reason);
      };
    }
  }

  /** Returns the underlying client, for requests in another format. See {@link #withinLimits}. */
  public WebhookClient http() {
    return client;
  }

  /** Returns a new signing secret in the format of Standard Webhooks. */
  public static String newSecret() {
    return StandardWebhook.newSecret();
  }

  /**
   * Calls an integration once, or twice if the connection closed before the response began. The
   * second call has the same {@code webhook-id}.
   *
   * @param userId the user who is waiting for the response
   * @param requestBody the JSON request body
   */
  public CallResult invoke(CallbackEndpoint integration, long userId, byte[] requestBody) {
    return withinLimits(integration, userId, () -> post(integration, requestBody));
  }

  /**
   * Makes a call unless it would exceed a concurrency limit.
   *
   * @param integration any value that identifies the receiver
   */
  public CallResult withinLimits(Object integration, long userId, Supplier<CallResult> call) {
    return withPermit(users, userId, () -> withPermit(integrations, integration, call));
  }

  private static <K> CallResult withPermit(
      FairShareLimiter<K> share, K key, Supplier<CallResult> call) {
    if (!share.tryAcquire(key)) {
      return new CallResult.Busy();
    }
    try {
      return call.get();
    } finally {
      share.release(key);
    }
  }

  private CallResult post(CallbackEndpoint integration, byte[] requestBody) {
    try {
      String id = UUID.randomUUID().toString();
      return CallResult.of(client.post(integration.url(), integration.secret(), id, requestBody));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new CallResult.Failed("The server is shutting down.");
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
