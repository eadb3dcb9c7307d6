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
final class Bystanders implements AutoCloseable {

  static final int CONNECTIONS = 2;

  /** A latency budget with {@code -Dlong}; otherwise only a guard against hanging. */
  private static final Duration SOON =
      Duration.ofSeconds(System.getProperty("long") == null ? 60 : 10);

  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final int MESSAGES_OF_A_CONNECTION = 500;

  private final URI server;
  private final List<String> tokens;
  private final String room;
  private final CompletableFuture<Void> talking;
  private volatile boolean enough;
  private volatile long messages;
  private volatile long longestNanos;

  private Bystanders(URI server, List<String> tokens, String room) {
    this.server = server;
    this.tokens = tokens;
    this.room = room;
    this.talking = CompletableFuture.runAsync(this::talk, Thread::startVirtualThread);
  }

  /** Starts the conversation. */
  static Bystanders chat(Server server, List<String> tokens, String room) {
    return new Bystanders(URI.create("http://127.0.0.1:" + server.port()), tokens, room);
  }

  private void talk() {
    try {
      while (!enough) {
        try (RawConnection one = come(tokens.getFirst());
            RawConnection other = come(tokens.getLast())) {
          for (int i = 0; !enough && i < MESSAGES_OF_A_CONNECTION; i++) {
            say(one, other);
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

  private RawConnection come(String token) throws IOException {
    RawConnection connection = RawConnection.open(server);
    connection.hello(token, "bystander");
    return connection;
  }

  private void say(RawConnection one, RawConnection other) throws IOException {
    long seq = messages + 1;
    String content = "message " + seq;
    long sent = System.nanoTime();
    one.send(new ClientFrame.Send(UUID.randomUUID().toString(), room, content, "text"));
    ServerFrame.Live heard = other.await(ServerFrame.Live.class, SOON);
    longestNanos = Math.max(longestNanos, System.nanoTime() - sent);
    assertThat(heard.message().content()).isEqualTo(content);
    assertThat(heard.message().seq()).isEqualTo(seq);
    messages = seq;
  }

  /** Throws if the conversation has failed. */
  void check() {
    if (talking.isDone()) {
      talking.join();
    }
  }

  /** Returns the message count and the highest latency as text. */
  String tell() {
    return "%d messages of bystanders, the slowest after %d ms"
        .formatted(messages, Duration.ofNanos(longestNanos).toMillis());
  }

  /** Stops the conversation, and throws if it has failed. */
  @Override
  public void close() {
    enough = true;
    talking.join();
  }
}
