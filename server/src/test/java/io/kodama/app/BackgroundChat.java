package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Two users who chat in the background of a test. Every message must reach the other user promptly,
 * in order and exactly once. Both reconnect periodically, which tests reconnecting and bounds the
 * state that their connections accumulate.
 */
public final class BackgroundChat implements AutoCloseable {

  static final int CONNECTIONS = 2;

  /** A latency budget with {@code -Dlong}; otherwise only a guard against hanging. */
  private static final Duration TIMEOUT =
      Duration.ofSeconds(System.getProperty("long") == null ? 60 : 10);

  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final int MESSAGES_PER_CONNECTION = 500;

  private final URI server;
  private final List<String> tokens;
  private final String room;
  private final CompletableFuture<Void> task;
  private volatile boolean stopped;
  private volatile long messages;
  private volatile long maxLatencyNanos;

  private BackgroundChat(URI server, List<String> tokens, String room) {
    this.server = server;
    this.tokens = tokens;
    this.room = room;
    this.task = CompletableFuture.runAsync(this::run, Thread::startVirtualThread);
  }

  /** Starts the conversation. */
  public static BackgroundChat start(Server server, List<String> tokens, String room) {
    return start(URI.create("http://127.0.0.1:" + server.port()), tokens, room);
  }

  static BackgroundChat start(URI server, List<String> tokens, String room) {
    return new BackgroundChat(server, tokens, room);
  }

  private void run() {
    try {
      while (!stopped) {
        try (RawConnection one = connect(tokens.getFirst());
            RawConnection other = connect(tokens.getLast())) {
          for (int i = 0; !stopped && i < MESSAGES_PER_CONNECTION; i++) {
            sendAndVerify(one, other);
            Thread.sleep(PAUSE);
          }
        }
      }
    } catch (IOException e) {
      throw new AssertionError("a bystander was cut off after " + messages + " messages", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private RawConnection connect(String token) throws IOException {
    RawConnection connection = RawConnection.open(server);
    connection.hello(token, "bystander");
    return connection;
  }

  private void sendAndVerify(RawConnection one, RawConnection other) throws IOException {
    long seq = messages + 1;
    String content = "message " + seq;
    long sent = System.nanoTime();
    one.send(new ClientFrame.Send(UUID.randomUUID().toString(), room, content, "text"));
    ServerFrame.Live received = other.await(ServerFrame.Live.class, TIMEOUT);
    maxLatencyNanos = Math.max(maxLatencyNanos, System.nanoTime() - sent);
    assertThat(received.message().content()).isEqualTo(content);
    assertThat(received.message().seq()).isEqualTo(seq);
    messages = seq;
  }

  /** Throws if the conversation has failed. */
  void check() {
    if (task.isDone()) {
      task.join();
    }
  }

  /** Returns the message count and the highest latency as text. */
  public String summary() {
    return "%d messages of bystanders, the slowest after %d ms"
        .formatted(messages, Duration.ofNanos(maxLatencyNanos).toMillis());
  }

  /** Stops the conversation, and throws if it has failed. */
  @Override
  public void close() {
    stopped = true;
    task.join();
  }
}
