package io.kodama.core.rules;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.kodama.core.rules.BackendSettings.CheckFailure;
import io.kodama.core.rules.BackendSettings.Receiver;
import io.kodama.core.user.ExternalIdStore;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.Cancellation;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.capacity.SharedByteBudget;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.outbound.EgressPolicy;
import io.kodama.platform.outbound.FairShareLimiter;
import io.kodama.platform.outbound.WebhookClient;
import io.kodama.platform.outbound.WebhookClient.Result;
import io.kodama.platform.runtime.Json;
import io.kodama.platform.runtime.RemoteText;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the backend of an application to allow or reject a message, an edit or another visible text
 * in a managed room. Thread-safe, and never blocks: each check runs on a virtual thread.
 *
 * <p>A room never starts or stops being managed, so one query decides that for the life of the
 * process. Queries and calls have separate limits, so that a slow backend does not delay the other
 * rooms. A check that exceeds a limit is {@link Unavailable} even if failures are allowed, because
 * a sender could otherwise avoid the check with a burst of messages.
 */
public final class MessageCheck implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MessageCheck.class);

  /** The concurrent calls for one user in one room. */
  public static final int MAX_CALLS_PER_SENDER = 8;

  private static final int MAX_CONCURRENT_QUERIES = 8;
  private static final int MAX_RUNNING = 2_000;
  private static final int MAX_RUNNING_PER_USER = 256;
  private static final int MAX_CACHED = 100_000;
  private static final int MAX_REASON_LENGTH = 300;

  /** The result of a check. */
  public sealed interface Verdict {}

  public record Allowed() implements Verdict {}

  /**
   * @param reason shown to the sender
   */
  public record Denied(String reason) implements Verdict {}

  /** The backend gave no usable response in time. The sender may retry. */
  public record Unavailable() implements Verdict {
    public static final String TEXT =
        "The application could not check the message. Try again later.";
    public static final Duration RETRY_AFTER = Duration.ofSeconds(1);
  }

  private record Author(RoomId room, UserId user) {}

  /** Interrupts a check only in its HTTP call: in a query, that would close a pooled connection. */
  private static final class Call {
    private @Nullable Thread caller;
    private boolean isAborted;

    /** Returns false if the check has already ended. */
    synchronized boolean begin() {
      caller = Thread.currentThread();
      return !isAborted;
    }

    /** Returns whether the backend had been called. */
    synchronized boolean abort() {
      isAborted = true;
      if (caller != null) {
        caller.interrupt();
      }
      return caller != null;
    }
  }

  private final SendingRuleStore store;
  private final Receiver receiver;
  private final Duration timeout;
  private final Verdict onFailure;
  private final WebhookClient client;
  private final FairShareLimiter<UserId> running =
      new FairShareLimiter<>(MAX_RUNNING, MAX_RUNNING_PER_USER);
  private final Semaphore queries = new Semaphore(MAX_CONCURRENT_QUERIES, true);
  private final CheckCallLimiter calls = new CheckCallLimiter();
  private final SharedByteBudget waitingMessages =
      new SharedByteBudget(HeapShare.PENDING_SENDS.bytes(), HeapShare.PENDING_SENDS.bytes() / 4);
  private final AtomicBoolean isFailing = new AtomicBoolean();
  private final Cache<RoomId, Boolean> managed =
      Caffeine.newBuilder().maximumSize(MAX_CACHED).build();

  /** Entries expire, because an existing user can get an external ID. */
  private final Cache<Author, ExternalIdStore.Sender> externalIds =
      Caffeine.newBuilder()
          .maximumSize(MAX_CACHED / 10)
          .expireAfterWrite(Duration.ofMinutes(10))
          .build();

  MessageCheck(SendingRuleStore store, BackendSettings settings, EgressPolicy egress) {
    this.store = store;
    this.receiver = settings.check().orElseThrow();
    this.timeout = settings.checkTimeout();
    this.onFailure =
        settings.checkFailure() == CheckFailure.ALLOW ? new Allowed() : new Unavailable();
    this.client =
        new WebhookClient(
            new BoundedHttpClient(timeout), egress, store.database().clock().source());
  }

  /** Returns false if the room is known not to be managed. */
  boolean mayApplyTo(RoomId room) {
    return !Boolean.FALSE.equals(managed.getIfPresent(room));
  }

  /** Caches whether a room is managed, which saves the query of its first check. */
  void cacheManaged(RoomId room, boolean isManaged) {
    managed.put(room, isManaged);
  }

  /** Returns the budget of the messages that wait for their check or their turn, by user. */
  public SharedByteBudget waitingMessages() {
    return waitingMessages;
  }

  /** Returns how long one check may take. */
  public Duration timeout() {
    return timeout;
  }

  /** Runs a check that ends early if the client of the current request leaves. */
  public CompletableFuture<Verdict> check(CheckRequest content) {
    return check(content, Cancellation.current());
  }

  /** Returns a future that completes normally within the timeout, on a thread that may block. */
  public CompletableFuture<Verdict> check(CheckRequest content, Cancellation cancellation) {
    if (cancellation.isCancelled() || !running.tryAcquire(content.userId())) {
      return CompletableFuture.completedFuture(new Unavailable());
    }
    CompletableFuture<Verdict> result = new CompletableFuture<>();
    Call call = new Call();
    Thread.ofVirtual()
        .name("message-check")
        .start(
            () -> {
              try {
                result.complete(decide(content, call));
              } catch (StoreUnavailableException | InterruptedException e) {
                result.complete(new Unavailable());
              } catch (RuntimeException e) {
                LOG.error("Failed to check a message", e);
                result.complete(new Unavailable());
              } finally {
                running.release(content.userId());
              }
            });
    cancellation.onCancel(() -> result.completeExceptionally(new CancellationException()));
    // Only a failure of the backend itself may allow the message.
    return result
        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionallyAsync(
            cause ->
                call.abort() && cause instanceof TimeoutException
                    ? fail("no response within " + timeout.toMillis() + " ms")
                    : new Unavailable(),
            Thread::startVirtualThread);
  }

  private Verdict decide(CheckRequest content, Call call) throws InterruptedException {
    ExternalIdStore.Sender sender =
        findManagedSender(new Author(content.roomId(), content.userId()));
    if (sender == null) {
      return new Allowed();
    }
    if (!content.isComplete()) {
      return new Denied(
          "An application checks the messages of this room, so it allows no streamed answers or scheduled forwards.");
    }
    byte[] body = toBody(content, sender);
    if (!calls.tryAcquire(content.roomId(), content.userId())) {
      return new Unavailable();
    }
    try {
      if (!call.begin()) {
        return new Unavailable();
      }
      return switch (client.post(
          receiver.url(), receiver.secret(), UUID.randomUUID().toString(), body)) {
        case Result.Accepted accepted -> parse(accepted.body());
        case Result.Rejected(var response) ->
            fail("the response has the status " + response.statusCode());
        case Result.Failed(String reason) -> fail(reason);
      };
    } finally {
      calls.release(content.roomId(), content.userId());
    }
  }

  private byte[] toBody(CheckRequest content, ExternalIdStore.Sender sender)
      throws InterruptedException {
    ObjectNode body = Json.JSON.createObjectNode().put("type", content.type());
    if (sender.roomExternalId() != null) {
      body.put("room_external_id", sender.roomExternalId());
    }
    if (sender.userExternalId() != null) {
      body.put("user_external_id", sender.userExternalId());
    }
    content.addData(
        body.putObject("data")
            .put("room_id", content.roomId().toString())
            .put("user_id", content.userId().toString()),
        findFileNames(content));
    return body.toString().getBytes(StandardCharsets.UTF_8);
  }

  private Map<FileId, String> findFileNames(CheckRequest content) throws InterruptedException {
    if (content.fileIds().isEmpty()) {
      return Map.of();
    }
    queries.acquire();
    try {
      return store.findFileNames(content.userId(), content.fileIds());
    } finally {
      queries.release();
    }
  }

  /** Returns null if the room is not managed. */
  private ExternalIdStore.@Nullable Sender findManagedSender(Author author)
      throws InterruptedException {
    ExternalIdStore.Sender sender = externalIds.getIfPresent(author);
    if (sender != null) {
      return sender;
    }
    queries.acquire();
    try {
      if (managed.getIfPresent(author.room()) == null) {
        store.findManaged(author.room()).ifPresent(found -> cacheManaged(author.room(), found));
      }
      if (!mayApplyTo(author.room())) {
        return null;
      }
      sender = new ExternalIdStore(store.database()).findSender(author.room(), author.user());
      externalIds.put(author, sender);
      return sender;
    } finally {
      queries.release();
    }
  }

  private Verdict parse(String body) {
    JsonNode response;
    try {
      response = Json.JSON.readTree(body);
    } catch (JsonProcessingException e) {
      return fail("the response is not valid JSON");
    }
    if (!response.path("allow").isBoolean()) {
      return fail("the response lacks the boolean field allow");
    }
    if (isFailing.getAndSet(false)) {
      LOG.info("backend.check-url responds again");
    }
    if (response.path("allow").booleanValue()) {
      return new Allowed();
    }
    String reason = RemoteText.sanitize(response.path("reason").asText(""), MAX_REASON_LENGTH);
    return new Denied(reason.isBlank() ? "The application rejected the message." : reason);
  }

  /** Logs only the first of consecutive failures. */
  private Verdict fail(String reason) {
    if (!isFailing.getAndSet(true)) {
      LOG.warn("A request to backend.check-url failed: {}", reason);
    }
    return onFailure;
  }

  @Override
  public void close() {
    client.close();
  }
}
