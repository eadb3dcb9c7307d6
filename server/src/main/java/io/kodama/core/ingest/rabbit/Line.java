package io.kodama.core.ingest.rabbit;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One open connection, with a grip on its socket: the client's own ways to close wait for a writer
 * that a silent broker holds up. Any thread.
 */
record Line(Connection connection, Socket socket) {

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  boolean isOpen() {
    return connection.isOpen();
  }

  /** Where the broker is; holds no secret. */
  String address() {
    return socket.getInetAddress().getHostAddress() + ":" + socket.getPort();
  }

  /** What was first wrong: the client wraps it, often without a message. */
  static String why(Throwable failure) {
    Throwable cause = failure.getCause();
    return cause == null || failure instanceof UnusableBrokerException
        ? String.valueOf(failure.getMessage() == null ? failure : failure.getMessage())
        : why(cause);
  }

  /** A new channel. */
  Channel channel() throws IOException {
    @Nullable Channel channel = connection.createChannel();
    if (channel == null) {
      throw new IOException("the connection has no channel left; see channel_max in rabbitmq.conf");
    }
    return channel;
  }

  /** Ends it at once; whoever reads or writes on it fails. Does not wait. */
  void cut() {
    Thread.ofVirtual()
        .name("rabbit-cut")
        .start(
            () -> {
              try {
                socket.close();
              } catch (IOException e) {
                // It is gone either way: that is all that is wanted.
              }
            });
  }

  /** Ends it in order when the broker answers, by force when not within two seconds. */
  void close() {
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
    cut();
  }
}
