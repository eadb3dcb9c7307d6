package io.kodama.feature.notifications.push.rabbit;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.ResolvedInetAddress;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.runtime.HostResolver;
import java.io.IOException;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** A RabbitMQ connection that reconnects within seconds after a loss. Thread-safe. */
final class RabbitReconnectingConnection implements AutoCloseable {

  private static final Job JOB = Job.of("push-connection", Duration.ofMillis(500));

  private final List<ConnectionFactory> nodes;
  private final String name;
  private final Setup setup;
  private final HostResolver lookup = new HostResolver();
  private int attempts;
  private volatile @Nullable Connection connection;

  /** Initializes a new connection, on the job's thread. */
  interface Setup {
    void apply(Connection opened) throws IOException;
  }

  /**
   * @param urls the broker's nodes, tried in turn
   * @param name the connection name that RabbitMQ shows
   */
  RabbitReconnectingConnection(List<String> urls, String name, JobRunner jobs, Setup setup) {
    this.nodes = urls.stream().map(RabbitReconnectingConnection::createFactory).toList();
    this.name = name;
    this.setup = setup;
    jobs.schedule(JOB, this::keepConnected);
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

  private void keepConnected() throws IOException, TimeoutException {
    if (!isOpen()) {
      connect(nodes.get(Math.floorMod(attempts++, nodes.size())));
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

  /** Idempotent. Close the job runner first. */
  @Override
  public void close() {

    Connection open = connection;
    if (open != null) {
      open.abort(2_000);
    }
  }
}
