package io.kodama.feature.search.relay;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.BuiltinExchangeType;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.ShutdownSignalException;
import io.kodama.feature.search.index.HitQuery;
import io.kodama.feature.search.index.HitReply;
import io.kodama.feature.search.index.SearchUser;
import io.kodama.model.Ids;
import io.kodama.platform.capacity.Cancellation;
import io.kodama.platform.capacity.OverloadException;
import io.kodama.platform.capacity.OverloadException.Reason;
import io.kodama.platform.capacity.Requester;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.rabbit.RabbitConnection;
import io.kodama.platform.rabbit.RabbitConnector;
import io.kodama.platform.runtime.RequestTracker;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Request and reply over the direct exchange {@code kodama.search}. Each API server binds one
 * exclusive queue with its instance name. RabbitMQ deletes the queue with its connection, so a
 * query for a crashed server fails at once. Messages are transient.
 *
 * <p>A query names its user, so that it counts against that user's share on the other server. The
 * sender cancels it when its client leaves. Thread-safe.
 */
public final class SearchRelay implements AutoCloseable {

  /** Longer than a throttled index may take to catch up before a search. */
  public static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final Job CONNECTION = Job.delayed("search-connection", Duration.ofSeconds(1));
  private static final String EXCHANGE = "kodama.search";

  /** The header with the {@linkplain Requester#owner owner} of a query. */
  private static final String OWNER = "owner";

  /** The type of a message that cancels the query with the same correlation ID. */
  private static final String CANCEL = "cancel";

  /** The type of an empty reply if the user has too many queries in progress. */
  private static final String OVER_SHARE = "over-share";

  /** Further queries are dropped, and their senders try another server after the timeout. */
  private static final int MAX_CONCURRENT_QUERIES = 256;

  private static final Logger LOG = LoggerFactory.getLogger(SearchRelay.class);

  /** Runs a query on one index. Blocks. */
  public interface Handler {
    HitReply run(HitQuery query) throws IOException;
  }

  private final RabbitConnector connector;
  private final String instance;
  private final Duration timeout;

  /** An empty body reports a failure. */
  @SuppressWarnings("ArrayRecordComponent") // never compared or changed
  private record Reply(byte[] body, boolean isOverShare) {}

  private final RequestTracker<Reply> requests = new RequestTracker<>(MAX_CONCURRENT_QUERIES);

  /** The queries of other servers that are in progress, by sender and correlation ID. */
  private final Map<String, Cancellation> running = new ConcurrentHashMap<>();

  private volatile @Nullable RabbitConnection connection;
  private volatile @Nullable Channel channel;
  private volatile boolean blocked;

  public SearchRelay(List<String> urls, String instance, Duration timeout) {
    this.connector = new RabbitConnector(urls, instance);
    this.instance = instance;
    this.timeout = timeout;
  }

  /** Connects and serves the queries of other servers. Returns the job that reconnects. */
  public ScheduledJob start(JobRunner jobs, Handler handler) {
    ScheduledJob job = jobs.schedule(CONNECTION, () -> keepConnected(handler));
    job.runNow();
    return job;
  }

  private void keepConnected(Handler handler) throws IOException {
    Channel current = channel;
    if (current != null && current.isOpen()) {
      return;
    }
    disconnect();
    RabbitConnection opened = connector.connect("search");
    connection = opened;
    blocked = false;
    opened.connection().addBlockedListener(_ -> blocked = true, () -> blocked = false);
    Channel fresh = opened.openChannel();
    fresh.addReturnListener(
        returned -> {
          if (isQuery(returned.getProperties())) {
            complete(returned.getProperties(), new byte[0]);
          }
        });
    // The broker may still have the queue of the previous connection.
    String queue = EXCHANGE + "." + UUID.randomUUID();
    fresh.exchangeDeclare(EXCHANGE, BuiltinExchangeType.DIRECT, true);
    fresh.queueDeclare(queue, false, true, false, Map.of("x-queue-type", "classic"));
    fresh.queueBind(queue, EXCHANGE, instance);
    fresh.basicConsume(
        queue, true, (_, message) -> receive(message, handler), _ -> opened.forceClose());
    channel = fresh;
  }

  /**
   * Runs a query on another server, and waits for the reply.
   *
   * @throws IOException if RabbitMQ, that server or its index is unavailable
   * @throws OverloadException if the user is over their share there, or the search is cancelled
   */
  public HitReply query(String server, HitQuery query) throws IOException {
    Cancellation cancellation = Cancellation.current();
    cancellation.throwIfCancelled();
    AtomicLong sentId = new AtomicLong();
    CompletableFuture<Optional<Reply>> pending =
        requests.request(
            server,
            timeout,
            id -> {
              sentId.set(id);
              return send(server, id, query);
            });
    cancellation.onCancel(() -> pending.cancel(false));
    try {
      Reply reply = pending.get().orElseThrow();
      if (reply.isOverShare()) {
        throw new OverloadException(
            Reason.OVER_SHARE, "You have too many searches in progress. Wait for one to finish.");
      }
      if (reply.body().length == 0) {
        throw new IOException(server + " is disconnected, busy or cannot read its index");
      }
      return RelayCodec.decode(reply.body(), HitReply.class);
    } catch (CancellationException e) {
      String id = Long.toString(sentId.get());
      publish(server, properties(id).replyTo(instance).type(CANCEL).build(), new byte[0]);
      cancellation.throwIfCancelled();
      throw e;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException failure
          ? failure
          : new IOException(server + " did not reply", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("Interrupted while waiting for " + server, e);
    }
  }

  private CompletableFuture<Long> send(String server, long id, HitQuery query) throws IOException {
    Map<String, Object> headers = Map.of(OWNER, Requester.current().owner().toString());
    publish(
        server,
        properties(Long.toString(id)).replyTo(instance).headers(headers).build(),
        RelayCodec.encode(query));
    // Without a receiver, the broker returns the query, which counts as the reply.
    return CompletableFuture.completedFuture(1L);
  }

  /** Runs on the connection's reading thread, and must not block. */
  private void receive(Delivery message, Handler handler) {
    AMQP.BasicProperties sender = message.getProperties();
    if (!isQuery(sender)) {
      complete(sender, message.getBody());
      return;
    }
    String key = sender.getReplyTo() + " " + sender.getCorrelationId();
    if (CANCEL.equals(sender.getType())) {
      Optional.ofNullable(running.get(key)).ifPresent(Cancellation::cancel);
      return;
    }
    Map<String, Object> headers = Objects.requireNonNullElse(sender.getHeaders(), Map.of());
    // A server of 0.5.0 names no user, so its users share one quota.
    String owner = String.valueOf(headers.getOrDefault(OWNER, sender.getReplyTo()));
    Requester user = new SearchUser(owner, new Cancellation().withTimeout(timeout));
    running.put(key, user.cancellation());
    Executor thread = Thread.ofVirtual().name("search-relay")::start;
    requests
        .limit(
            1,
            () ->
                CompletableFuture.supplyAsync(
                        () -> user.call(() -> run(message.getBody(), handler)), thread)
                    .thenAcceptAsync(reply -> reply(sender, reply), thread))
        .whenComplete((_, _) -> running.remove(key));
  }

  private static boolean isQuery(AMQP.BasicProperties message) {
    return message.getReplyTo() != null;
  }

  private void complete(AMQP.BasicProperties message, byte[] body) {
    Ids.parse(String.valueOf(message.getCorrelationId()))
        .ifPresent(
            id -> requests.onReply(id, new Reply(body, OVER_SHARE.equals(message.getType()))));
  }

  private void reply(AMQP.BasicProperties sender, Reply reply) {
    try {
      publish(
          sender.getReplyTo(),
          properties(sender.getCorrelationId())
              .type(reply.isOverShare() ? OVER_SHARE : null)
              .build(),
          reply.body());
    } catch (IOException e) {
      LOG.debug("Failed to reply to a relayed search", e);
    }
  }

  private static Reply run(byte[] query, Handler handler) {
    try {
      return new Reply(
          RelayCodec.encode(handler.run(RelayCodec.decode(query, HitQuery.class))), false);
    } catch (OverloadException e) {
      return new Reply(new byte[0], e.reason() == Reason.OVER_SHARE);
    } catch (IOException | RuntimeException e) {
      LOG.debug("Failed to run a relayed search", e);
      return new Reply(new byte[0], false);
    }
  }

  private AMQP.BasicProperties.Builder properties(String id) {
    return new AMQP.BasicProperties.Builder()
        .correlationId(id)
        .expiration(Long.toString(timeout.toMillis()));
  }

  private void publish(String server, AMQP.BasicProperties properties, byte[] body)
      throws IOException {
    Channel current = channel;
    if (current == null || blocked) {
      throw new IOException("RabbitMQ is unreachable, or low on memory or disk space");
    }
    try {
      current.basicPublish(EXCHANGE, server, true, properties, body);
    } catch (ShutdownSignalException e) {
      throw new IOException("The RabbitMQ connection was lost", e);
    }
  }

  /** Disconnects, and fails the pending queries. Stop the job first. */
  @Override
  public void close() {
    disconnect();
    requests.fail(_ -> true);
  }

  private void disconnect() {
    RabbitConnection current = connection;
    if (current != null) {
      current.close();
    }
  }
}
