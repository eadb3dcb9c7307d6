package io.kodama.feature.notifications.push.rabbit;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.ResolvedInetAddress;
import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.runtime.Backoff;
import io.kodama.platform.runtime.HostResolver;
import java.io.IOException;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** A RabbitMQ connection that reconnects within seconds after a loss. Thread-safe. */
final class RabbitReconnectingConnection implements AutoCloseable {

  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(12);

  private final BackgroundJob job = new BackgroundJob("push-connection");
  private final List<ConnectionFactory> nodes;
  private final String name;
  private final Setup setup;
  private final HostResolver lookup = new HostResolver();
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread reconnectThread;
  private volatile @Nullable Connection connection;

  /** Initializes a new connection, on the reconnect thread. */
  interface Setup {
    void apply(Connection opened) throws IOException;
  }

  /**
   * @param urls the broker's nodes, tried in turn
   * @param name the connection name that RabbitMQ shows
   */
  RabbitReconnectingConnection(List<String> urls, String name, Setup setup) {
    this.nodes = urls.stream().map(RabbitReconnectingConnection::createFactory).toList();
    this.name = name;
    this.setup = setup;
    this.reconnectThread = Thread.ofVirtual().name("push-rabbit").start(this::keepConnected);
  }

  private static ConnectionFactory createFactory(String url) {
    ConnectionFactory node = new ConnectionFactory();
    try {
      node.setUri(url);
      if (node.isSSL()) {
        node.useSslProtocol(SSLContext.getDefault());
        node.enableHostnameVerification();
      }
    } catch (URISyntaxException | GeneralSecurityException e) {
      throw new IllegalArgumentException("rabbit.urls contains an invalid URL", null);
    }
    node.setAutomaticRecoveryEnabled(false);
    node.setConnectionTimeout(3_000);
    node.setRequestedHeartbeat(10);
    node.setThreadFactory(Thread.ofPlatform().name("push-rabbit-", 0).daemon().factory());
    return node;
  }

  boolean isOpen() {
    Connection open = connection;
    return open != null && open.isOpen();
  }

  /**
   * @throws IOException if there is currently no connection
   */
  Channel openChannel() throws IOException {
    Connection open = connection;
    Channel channel = open == null ? null : open.createChannel();
    if (channel == null) {
      throw new IOException("not connected");
    }
    return channel;
  }

  private void keepConnected() {
    Backoff backoff =
        new Backoff(Duration.ofMillis(200), Duration.ofSeconds(5), RandomGenerator.getDefault());
    int nextNode = 0;
    try {
      while (closing.getCount() > 0) {
        if (!isOpen()) {
          try {
            connect(nodes.get(Math.floorMod(nextNode++, nodes.size())));
            backoff.reset();
          } catch (IOException | TimeoutException | RuntimeException | Error e) {
            job.failed(e);
            closing.await(backoff.next().toMillis(), TimeUnit.MILLISECONDS);
          }
        }
        closing.await(200, TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void connect(ConnectionFactory node) throws IOException, TimeoutException {
    Connection opened = node.newConnection(null, () -> addresses(node), name);
    try {
      setup.apply(opened);
    } catch (IOException | RuntimeException e) {
      opened.abort(2_000);
      throw e;
    }
    connection = opened;
  }

  private List<Address> addresses(ConnectionFactory node) throws IOException {
    return Arrays.stream(lookup.find(node.getHost()))
        .<Address>map(ip -> new ResolvedInetAddress(node.getHost(), ip, node.getPort()))
        .toList();
  }

  /** Idempotent. Waits for a connection attempt in progress. */
  @Override
  public void close() {
    closing.countDown();
    try {
      reconnectThread.join(SHUTDOWN_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    Connection open = connection;
    if (open != null) {
      open.abort(2_000);
    }
  }
}
