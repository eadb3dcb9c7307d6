package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.fake.Behaviour;
import io.kodama.client.fake.FakeConnection;
import io.kodama.client.fake.FakeServer;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.Message;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Injects random faults in both directions, then verifies that each sent message is acked and
 * stored once in send order, and that the listener received each message once and in order. Add any
 * seed that fails to the list.
 */
class RandomFaultsIT extends LiveClientFixture {

  private static final List<String> ROOMS = List.of("a", "b", "c");
  private static final int SENT = 100;
  private static final int POSTED = 100;
  private static final int UPGRADES_REFUSED = 6;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void shouldLoseAndDoubleNothing(long seed) {
    Random dice = new Random(seed);
    Faults faults = new Faults(new Random(seed + 1000));
    ROOMS.forEach(server::room);
    server.heartbeat(80).pages(dice.nextInt(4), 2).behaving(faults);
    // The timeouts are real: one that expires by accident is another fault to recover from.
    KodamaClient client =
        connect(
            builder()
                .time(TimeSource.SYSTEM)
                .start(Start.FIRST)
                .maxAhead(1 + dice.nextInt(20))
                .maxInFlight(1 + dice.nextInt(8))
                .connectTimeout(Duration.ofMillis(100))
                .answerTimeout(Duration.ofMillis(100))
                .random(new Random(seed + 2000)));

    Map<String, List<String>> sent = new HashMap<>();
    List<CompletableFuture<Ack>> acks = new ArrayList<>();
    for (int i = 0; i < SENT + POSTED; i++) {
      String room = ROOMS.get(dice.nextInt(ROOMS.size()));
      if (i % 2 == 0) {
        UUID id = new UUID(seed, i);
        sent.computeIfAbsent(room, r -> new ArrayList<>()).add(id.toString());
        acks.add(client.send(id, room, "message " + i, "text").toCompletableFuture());
      } else {
        server.post(room, "from another " + i);
      }
      LockSupport.parkNanos(dice.nextLong(2_000_000));
      if (dice.nextInt(40) == 0) {
        faults.endConnection(server);
      }
    }
    await().untilAsserted(() -> assertThat(acks).allMatch(CompletableFuture::isDone));
    acks.forEach(LiveClientFixture::done);
    faults.stop();
    server.connections().forEach(FakeConnection::drop);

    for (String room : ROOMS) {
      List<Message> log = server.log(room);
      assertThat(log)
          .filteredOn(message -> message.userId().equals(FakeServer.ME))
          .extracting(Message::clientId)
          .isEqualTo(sent.getOrDefault(room, List.of()));
      await()
          .untilAsserted(
              () ->
                  assertThat(heard.seqs(room))
                      .isEqualTo(LongStream.rangeClosed(1, log.size()).boxed().toList()));
    }
    assertThat(heard.messages).hasSize(SENT + POSTED);
    assertThat(client.pending()).isZero();
  }

  /** Injects each kind of fault with a small probability, until stopped. */
  private static final class Faults implements Behaviour {

    private final Random dice;
    private final AtomicInteger refusable = new AtomicInteger(UPGRADES_REFUSED);
    private volatile boolean stopped;

    Faults(Random dice) {
      this.dice = dice;
    }

    void stop() {
      stopped = true;
    }

    private int roll(int sides) {
      return stopped ? sides - 1 : dice.nextInt(sides);
    }

    void endConnection(FakeServer server) {
      if (server.connections().isEmpty()) {
        return;
      }
      FakeConnection connection = server.connection();
      try {
        switch (roll(5)) {
          case 0 -> connection.close(CloseCode.RESTARTING);
          case 1 -> connection.close(CloseCode.TOO_SLOW);
          case 2 -> connection.close(CloseCode.NO_HEARTBEAT);
          case 3 ->
              connection.say(FakeConnection.frame("reconnect").put("after_ms", dice.nextInt(30)));
          default -> connection.drop();
        }
      } catch (UncheckedIOException e) {
        // the connection was already closed
      }
    }

    @Override
    public int upgrade(int connection) {
      if (roll(4) == 0 && refusable.decrementAndGet() >= 0) {
        return dice.nextInt(4) == 0 ? 0 : 503;
      }
      return 101;
    }

    @Override
    public boolean hello(FakeConnection connection, ClientFrame.Hello hello) {
      if (roll(20) == 0) {
        connection.drop();
        return false;
      }
      return true;
    }

    @Override
    public Fate send(FakeConnection connection, ClientFrame.Send send) {
      return switch (roll(30)) {
        case 0 -> Fate.STORE_AND_DROP;
        case 1 -> Fate.DROP;
        case 2, 3, 4 -> Fate.BUSY;
        case 5 -> Fate.RATE_LIMITED;
        case 6 -> Fate.INTERNAL;
        case 7, 8 -> Fate.ACK_TWICE;
        default -> Fate.ACK;
      };
    }

    @Override
    public Push push(FakeConnection connection, Message message) {
      return switch (roll(12)) {
        case 0, 1 -> Push.LOSE;
        case 2 -> Push.TWICE;
        case 3, 4 -> Push.LATE;
        default -> Push.PASS;
      };
    }

    @Override
    public boolean frame(FakeConnection connection, ClientFrame frame) {
      if (roll(20) == 0) {
        LockSupport.parkNanos(5_000_000);
      }
      if (frame instanceof ClientFrame.Sync && roll(10) == 0) {
        connection.error("busy", 5);
        return false;
      }
      return roll(400) != 0;
    }
  }
}
