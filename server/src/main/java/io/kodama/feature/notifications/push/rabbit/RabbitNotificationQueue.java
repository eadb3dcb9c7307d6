package io.kodama.feature.notifications.push.rabbit;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.ShutdownSignalException;
import io.kodama.feature.notifications.push.NotificationQueue;
import io.kodama.feature.notifications.store.PendingNotificationStore.Lease;
import io.kodama.model.PushKind;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.runtime.LogThrottle;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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
  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(12);

  private static final Map<String, Object> QUEUE_ARGUMENTS =
      Map.of(
          "x-queue-type", "quorum",
          "x-message-ttl", 60_000,
          "x-max-length", MAX_BATCHES,
          "x-overflow", "reject-publish",
          "x-queue-leader-locator", "balanced");

  private final BackgroundJob job = new BackgroundJob("push-sender");
  private final Map<PushKind, Handler> handlers = new EnumMap<>(PushKind.class);
  private final ExecutorService sendExecutor =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("push-", 0).factory());
  private final Duration confirmTimeout;
  private final RabbitReconnectingConnection publisher;
  private final RabbitReconnectingConnection consumer;
  private final LogThrottle logThrottle = new LogThrottle();
  private volatile boolean blocked;
  private @Nullable Channel publishChannel;
  private @Nullable Connection consumerConnection;

  /**
   * @param urls the broker's nodes, tried in turn
   * @param name the client name that RabbitMQ shows for this process
   */
  public RabbitNotificationQueue(List<String> urls, String name, JobRunner jobs) {
    this(urls, name, jobs, CONFIRM_TIMEOUT);
  }

  RabbitNotificationQueue(List<String> urls, String name, JobRunner jobs, Duration confirmTimeout) {
    this.confirmTimeout = confirmTimeout;
    this.publisher =
        new RabbitReconnectingConnection(
            urls, name + " push publishing", jobs, this::listenForBlocking);
    this.consumer =
        new RabbitReconnectingConnection(urls, name + " push reading", jobs, this::consumeAll);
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
    if (blocked) {
      return false;
    }
    try {
      Channel channel = publishChannel();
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

  private Channel publishChannel() throws IOException {
    Channel channel = publishChannel;
    if (channel == null || !channel.isOpen()) {
      channel = publisher.openChannel();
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
    synchronized (handlers) {
      handlers.put(kind, handler);
      Connection connection = consumerConnection;
      if (connection != null) {
        try {
          consume(connection, kind, handler);
        } catch (IOException | ShutdownSignalException e) {
          LOG.debug("Failed to start the consumer; will retry after reconnecting", e);
        }
      }
    }
  }

  private void consumeAll(Connection opened) throws IOException {
    synchronized (handlers) {
      for (Map.Entry<PushKind, Handler> entry : handlers.entrySet()) {
        consume(opened, entry.getKey(), entry.getValue());
      }
      consumerConnection = opened;
    }
  }

  private void consume(Connection connection, PushKind kind, Handler handler) throws IOException {
    Channel channel = connection.createChannel();
    if (channel == null) {
      throw new IOException("RabbitMQ channel limit reached");
    }
    channel.queueDeclare(queue(kind), true, false, false, QUEUE_ARGUMENTS);
    channel.basicQos(MAX_CONCURRENT_BATCHES);
    channel.basicConsume(
        queue(kind),
        false,
        new DefaultConsumer(channel) {
          @Override
          public void handleDelivery(
              String tag, Envelope envelope, AMQP.BasicProperties properties, byte[] body) {
            try {
              sendExecutor.execute(
                  () -> send(channel, envelope.getDeliveryTag(), kind, body, handler));
            } catch (RejectedExecutionException e) {
              LOG.debug("Shutting down; the batch will be redelivered to another consumer", e);
            }
          }
        });
  }

  /**
   * Acknowledges the batch whatever the outcome. Unsent notifications become due again in the
   * store.
   */
  private void send(Channel channel, long delivery, PushKind kind, byte[] body, Handler handler) {
    try {
      try {
        handler.send(NotificationBatchCodec.decode(kind, body));
      } catch (IOException | RuntimeException | Error e) {
        job.failed(e); // the notifications become due again
      }
      channel.basicAck(delivery, false);
    } catch (IOException | ShutdownSignalException e) {
      LOG.debug("Lost the connection while sending notifications", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns true if both connections are open. Used for readiness. */
  public boolean isReady() {
    return publisher.isOpen() && consumer.isOpen();
  }

  @Override
  public void close() {
    sendExecutor.shutdown();
    publisher.close();
    try {
      if (!sendExecutor.awaitTermination(SHUTDOWN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        sendExecutor.shutdownNow();
      }
    } catch (InterruptedException e) {
      sendExecutor.shutdownNow();
      Thread.currentThread().interrupt();
    }
    consumer.close();
  }
}
