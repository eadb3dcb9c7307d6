package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.ConnectionState.Stopped;
import io.kodama.client.fake.FakeConnection;
import io.kodama.client.fake.FakeServer;
import io.kodama.client.fake.FakeServerBehaviour;
import io.kodama.client.frame.ClientFrame;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;

/**
 * Base class for tests of the client against a fake server on real sockets. Closes all clients
 * after each test.
 */
abstract class ClientFixture {

  static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** Reduces every randomized retry delay to its minimum of one millisecond. */
  static final RandomGenerator SHORTEST_BACKOFF = () -> 0;

  final FakeServer server = new FakeServer().room("a", "b");
  final RecordingListener recorder = new RecordingListener();
  final ManualTimeSource time = new ManualTimeSource();
  private final List<KodamaClient> clients = new ArrayList<>();

  @AfterEach
  void closeAll() {
    clients.forEach(KodamaClient::close);
    server.close();
  }

  static ConditionFactory await() {
    return Awaitility.await().pollInterval(Duration.ofMillis(5));
  }

  static FakeServerBehaviour ignoringSends() {
    return new FakeServerBehaviour() {
      @Override
      public SendOutcome onSend(FakeConnection connection, ClientFrame.Send send) {
        return SendOutcome.SWALLOW;
      }
    };
  }

  /** Returns a behavior in which the first connection gets no responses. */
  static FakeServerBehaviour unresponsive() {
    return new FakeServerBehaviour() {
      @Override
      public boolean onFrame(FakeConnection connection, ClientFrame frame) {
        return connection.number() > 1;
      }
    };
  }

  void setBehaviour(FakeServerBehaviour behaviour) {
    server.withBehaviour(behaviour);
  }

  KodamaClient.Builder builder() {
    return builder(TokenSupplier.fixed("token"));
  }

  KodamaClient.Builder builder(TokenSupplier tokens) {
    return KodamaClient.builder(server.uri(), tokens, "test")
        .listener(recorder)
        .time(time)
        .backoff(new Backoff(Duration.ofMillis(5), Duration.ofMillis(50)));
  }

  KodamaClient connect(KodamaClient.Builder builder) {
    KodamaClient client = builder.connect();
    clients.add(client);
    return client;
  }

  KodamaClient connectAndAwaitOnline(KodamaClient.Builder builder) {
    KodamaClient client = connect(builder);
    awaitResult(client.online());
    return client;
  }

  /** Drops the connection, and accepts no new one until the action has run. */
  void whileDisconnected(Runnable action) {
    CompletableFuture<Integer> status = new CompletableFuture<>();
    setBehaviour(
        new FakeServerBehaviour() {
          @Override
          public int onUpgrade(int connection) {
            return status.join();
          }
        });
    server.connection().drop();
    try {
      action.run();
    } finally {
      status.complete(101);
    }
  }

  void awaitConnections(int number) {
    await()
        .untilAsserted(() -> assertThat(server.connections()).hasSizeGreaterThanOrEqualTo(number));
  }

  static Stopped awaitStopped(KodamaClient client) {
    await().untilAsserted(() -> assertThat(client.state()).isInstanceOf(Stopped.class));
    return (Stopped) client.state();
  }

  static <T> T awaitResult(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  static Throwable awaitFailure(CompletionStage<?> stage) {
    try {
      awaitResult(stage);
    } catch (CompletionException e) {
      return Objects.requireNonNull(e.getCause());
    }
    throw new AssertionError("it did not fail");
  }
}
