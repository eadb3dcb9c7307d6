package io.kodama.platform.rabbit;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An open RabbitMQ connection together with its socket. The socket allows a forced close, because
 * the client library's close methods wait for a writer that an unresponsive broker can block.
 * Thread-safe.
 */
public record RabbitConnection(Connection connection, Socket socket) {

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  public boolean isOpen() {
    return connection.isOpen();
  }

  /** Returns the broker's address, without credentials. */
  public String address() {
    return socket.getInetAddress().getHostAddress() + ":" + socket.getPort();
  }

  /**
   * Returns the message of the root cause. The client library wraps it, often without a message.
   */
  public static String rootMessage(Throwable failure) {
    Throwable cause = failure.getCause();
    return cause == null || failure instanceof UnusableBrokerException
        ? String.valueOf(failure.getMessage() == null ? failure : failure.getMessage())
        : rootMessage(cause);
  }

  /** Opens a new channel. */
  public Channel openChannel() throws IOException {
    @Nullable Channel channel = connection.createChannel();
    if (channel == null) {
      throw new IOException(
          "no channel is available on the connection; check channel_max in rabbitmq.conf");
    }
    return channel;
  }

  /** Closes the socket asynchronously. Pending reads and writes fail. */
  public void forceClose() {
    Thread.ofVirtual()
        .name("rabbit-cut")
        .start(
            () -> {
              try {
                socket.close();
              } catch (IOException e) {
                // The socket is unusable either way.
              }
            });
  }

  /**
   * Closes the connection gracefully, or forcibly if the broker does not respond within two
   * seconds.
   */
  public void close() {
    Thread closing =
        Thread.ofVirtual()
            .name("rabbit-close")
            .start(() -> connection.abort((int) CLOSE_TIMEOUT.toMillis()));
    try {
      if (closing.join(CLOSE_TIMEOUT)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    forceClose();
  }
}
