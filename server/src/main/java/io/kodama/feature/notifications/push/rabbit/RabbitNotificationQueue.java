package io.kodama.feature.notifications.push.rabbit;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.ShutdownSignalException;
import io.kodama.feature.notifications.push.NotificationQueue;
import io.kodama.feature.notifications.store.PendingNotificationStore.Lease;
import io.kodama.model.PushKind;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.rabbit.RabbitConnection;
import io.kodama.platform.rabbit.RabbitConnector;
import io.kodama.platform.runtime.LogThrottle;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One RabbitMQ queue per kind, {@code kodama.push.<kind>}, whose batches go to any process with
 * capacity. Thread-safe; blocks.
 *
 * <p>The queues are quorum queues, which RabbitMQ 3.10 and 4 both support. A batch expires after a
 * minute, when its notifications have become due again, and publishes are rejected beyond {@value
 * #MAX_BATCHES} batches. Delays are kept in the store, because without plugins RabbitMQ has no
 * delayed messages that others can overtake.
 *
 * <p>Publishing and consuming use separate connections: RabbitMQ blocks a publishing connection
 * while it is low on memory or disk, and deliveries must still be acknowledged then. A batch that
 * is unacknowledged when a connection is lost goes to another consumer, which checks the store to
 * see whether it was sent.
 */
public final class RabbitNotificationQueue implements NotificationQueue {

  private static final Logger LOG = LoggerFactory.getLogger(RabbitNotificationQueue.class);
  private static final String QUEUE_PREFIX = "kodama.push.";
  private static final int MAX_BATCHES = 1_000;
  private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(5);
  private static final Job CONNECTION = Job.of("push-connection", Duration.ofMillis(500));

  private static final Map<String, Object> QUEUE_ARGUMENTS =
      Map.of(
          "x-queue-type", "quorum",
          "x-message-ttl", 60_000,
          "x-max-length", MAX_BATCHES,
          "x-overflow", "reject-publish",
          "x-queue-leader-locator", "balanced");

  private final Map<PushKind, BiConsumer<Channel, Delivery>> handlers = new ConcurrentHashMap<>();
  private final Map<PushKind, Channel> consumers = new ConcurrentHashMap<>();
  private final Duration confirmTimeout;
  private final RabbitConnector connector;
  private final JobRunner jobs;
  private final LogThrottle logThrottle = new LogThrottle();
  private volatile boolean blocked;
  private @Nullable Channel publishChannel;
  private volatile @Nullable RabbitConnection publishing;
  private volatile @Nullable RabbitConnection reading;

  /**
   * @param urls the broker's nodes, tried in turn
   * @param name the client name that RabbitMQ shows for this process
   */
  public RabbitNotificationQueue(List<String> urls, String name, JobRunner jobs) {
    this(urls, name, jobs, CONFIRM_TIMEOUT);
  }

  RabbitNotificationQueue(List<String> urls, String name, JobRunner jobs, Duration confirmTimeout) {
    this.confirmTimeout = confirmTimeout;
    this.connector = new RabbitConnector(urls, name);
    this.jobs = jobs;
    jobs.schedule(CONNECTION, this::keepConnected);
  }

  private void keepConnected() throws IOException {
    if (publishing == null || !publishing.isOpen()) {
      publishing = connector.connect("push publishing");
      listenForBlocking(publishing.connection());
    }
    if (reading == null || !reading.isOpen()) {
      reading = connector.connect("push reading");
    }
    consumers.values().removeIf(channel -> !channel.isOpen());
    for (var handler : handlers.entrySet()) {
      if (!consumers.containsKey(handler.getKey())) {
        consume(reading.openChannel(), handler.getKey(), handler.getValue());
      }
    }
  }

  private static String queue(PushKind kind) {
    return QUEUE_PREFIX + kind.name().toLowerCase(Locale.ROOT);
  }

  private void listenForBlocking(Connection opened) {
    blocked = false;
    opened.addBlockedListener(
        reason -> {
          blocked = true;
          LOG.warn(
              "RabbitMQ is blocking publishers; notifications stay in the database: {}", reason);
        },
        () -> blocked = false);
  }

  /**
   * Returns false immediately while RabbitMQ is known to be low on memory or disk. The channel is
   * kept after a confirm timeout: the confirm may still arrive, and a blocked connection cannot
   * close a channel.
   */
  @Override
  public synchronized boolean offer(PushKind kind, List<Lease> notifications)
      throws InterruptedException {
    RabbitConnection connection = publishing;
    if (blocked || connection == null) {
      return false;
    }
    try {
      Channel channel = publishChannel(connection);
      channel.basicPublish(
          "", queue(kind), true, null, NotificationBatchCodec.encode(notifications));
      boolean confirmed = channel.waitForConfirms(confirmTimeout.toMillis());
      logThrottle.reset();
      return confirmed;
    } catch (IOException | TimeoutException | ShutdownSignalException e) {
      if (logThrottle.isDue()) {
        LOG.warn("Failed to publish notifications to RabbitMQ: {}", e.toString());
      }
      return false;
    }
  }

  private Channel publishChannel(RabbitConnection connection) throws IOException {
    Channel channel = publishChannel;
    if (channel == null || !channel.isOpen()) {
      channel = connection.openChannel();
      for (PushKind kind : PushKind.values()) {
        channel.queueDeclare(queue(kind), true, false, false, QUEUE_ARGUMENTS);
      }
      channel.confirmSelect();
      publishChannel = channel;
    }
    return channel;
  }

  @Override
  public void open(PushKind kind, Handler handler) {
    // The prefetch limit bounds the pool's queue.
    Predicate<JobRunner.Task> senders =
        jobs.pool(SENDER, MAX_CONCURRENT_BATCHES, Integer.MAX_VALUE);
    handlers.put(
        kind,
        (channel, batch) -> {
          var _ = senders.test(() -> send(channel, batch, kind, handler));
        });
  }

  private void consume(Channel channel, PushKind kind, BiConsumer<Channel, Delivery> handler)
      throws IOException {
    channel.queueDeclare(queue(kind), true, false, false, QUEUE_ARGUMENTS);
    channel.basicQos(MAX_CONCURRENT_BATCHES);
    channel.basicConsume(
        queue(kind), (_, batch) -> handler.accept(channel, batch), _ -> consumers.remove(kind));
    consumers.put(kind, channel);
  }

  /**
   * Acknowledges the batch whatever the outcome. Unsent notifications become due again in the
   * store.
   */
  private static void send(Channel channel, Delivery batch, PushKind kind, Handler handler)
      throws IOException, InterruptedException {
    try {
      handler.send(NotificationBatchCodec.decode(kind, batch.getBody()));
    } finally {
      if (channel.isOpen()) {
        channel.basicAck(batch.getEnvelope().getDeliveryTag(), false);
      }
    }
  }

  /** Returns true if both connections are open. Used for readiness. */
  public boolean isReady() {
    return Stream.of(publishing, reading).allMatch(each -> each != null && each.isOpen());
  }

  @Override
  public void close() {
    Stream.of(publishing, reading).filter(Objects::nonNull).forEach(RabbitConnection::close);
  }
}
