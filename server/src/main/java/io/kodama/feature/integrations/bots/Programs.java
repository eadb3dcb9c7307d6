package io.kodama.feature.integrations.bots;

import io.kodama.platform.outbound.FairShare;
import io.kodama.platform.outbound.HttpService;
import io.kodama.platform.outbound.Reach;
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
public final class Programs implements AutoCloseable {

  /** The maximum number of concurrent calls by one user. */
  public static final int PER_USER = 8;

  /** The maximum number of concurrent calls to one integration. */
  public static final int PER_PROGRAM = 24;

  private static final int TOTAL = 64;
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final WebhookClient client;
  private final FairShare<Long> users = new FairShare<>(TOTAL, PER_USER);
  private final FairShare<Program> programs = new FairShare<>(TOTAL, PER_PROGRAM);

  /**
   * @param reach the addresses that may be called
   */
  public Programs(Reach reach, InstantSource clock) {
    this(new WebhookClient(new HttpService(TIMEOUT), reach, clock));
  }

  Programs(WebhookClient client) {
    this.client = client;
  }

  /** The outcome of a call. */
  public sealed interface Reply {

    /**
     * @param body may be empty
     */
    record Answered(String body) implements Reply {}

    /**
     * @param why the reason, for the integration's maintainer
     */
    record Failed(String why) implements Reply {}

    /** Too many calls are in progress. */
    record Busy() implements Reply {}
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
   * @param question the JSON request body
   */
  public Reply ask(Program program, long userId, byte[] question) {
    return within(users, userId, () -> within(programs, program, () -> call(program, question)));
  }

  private static <K> Reply within(FairShare<K> share, K key, Supplier<Reply> call) {
    if (!share.tryAcquire(key)) {
      return new Reply.Busy();
    }
    try {
      return call.get();
    } finally {
      share.release(key);
    }
  }

  private Reply call(Program program, byte[] question) {
    try {
      String id = UUID.randomUUID().toString();
      return switch (client.post(program.url(), program.secret(), id, question)) {
        case Result.Accepted(String body) -> new Reply.Answered(body.strip());
        case Result.Rejected(var response) ->
            new Reply.Failed("it answered " + HttpService.why(response).strip());
        case Result.Failed(String reason) -> new Reply.Failed(reason);
      };
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Reply.Failed("the server is stopping");
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
