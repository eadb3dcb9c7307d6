package io.kodama.core.gateway;

import static io.kodama.core.gateway.GatewayFixture.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ErrorCode;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that one misbehaving client does not disturb a conversation between two others. */
@Tag("system")
class NoisyNeighborIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** Allows for occasional delays on a loaded machine. A blocked client would wait longer. */
  private static final Duration MAX_LATENCY = Duration.ofSeconds(3);

  private static GatewayFixture fixture;

  @BeforeAll
  static void open() {
    fixture = new GatewayFixture();
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  /** Runs the action, and returns the highest message latency between two other users during it. */
  private static Duration maxLatencyDuring(Action action) throws Exception {
    List<UserId> pair = fixture.users(2);
    RoomId room = fixture.group(pair);
    try (RawConnection one = fixture.connect(pair.getFirst());
        RawConnection other = fixture.connect(pair.getLast());
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      CompletableFuture<Void> done =
          CompletableFuture.runAsync(
              () -> {
                try {
                  action.run();
                } catch (IOException e) {
                  throw new IllegalStateException(e);
                }
              },
              threads);
      long slowest = 0;
      do {
        long start = System.nanoTime();
        one.send(send(room, "still here?"));
        other.await(ServerFrame.Live.class, TIMEOUT);
        slowest = Math.max(slowest, System.nanoTime() - start);
      } while (!done.isDone());
      done.join();
      return Duration.ofNanos(slowest);
    }
  }

  private interface Action {
    void run() throws IOException;
  }

  @Test
  void shouldServeOthersDuringMillionSubscriptionRequests() throws Exception {
    requestAMillionSubscriptions();
  }

  @Test
  @Tag("long")
  void shouldKeepLatencyLowDuringAMillionSubscriptionRequests() throws Exception {
    assertThat(requestAMillionSubscriptions()).isLessThan(MAX_LATENCY);
  }

  /** Returns the highest latency that other users saw. */
  private static Duration requestAMillionSubscriptions() throws Exception {
    UserId greedy = fixture.user();
    try (RawConnection connection = fixture.connect(greedy)) {
      Duration slowest =
          maxLatencyDuring(
              () -> {
                for (long from = 0; from < 1_000_000; from += 100) {
                  connection.send(watch(from, 100));
                }
                connection.send(new ClientFrame.Ping());
                connection.await(ServerFrame.Pong.class, TIMEOUT);
              });
      connection.send(watch(0, 101));
      connection.await(
          frame -> frame instanceof ServerFrame.Refusal error && error.code() != ErrorCode.INTERNAL,
          TIMEOUT);
      return slowest;
    }
  }

  private static ClientFrame watch(long from, long users) {
    return new ClientFrame.WatchPresence(
        LongStream.range(from, from + users).mapToObj(i -> String.valueOf(1 + i)).toList());
  }

  @Test
  void shouldServeOthersWhileUserInFiftyThousandRoomsConnects() throws Exception {
    connectAUserInFiftyThousandRooms();
  }

  @Test
  @Tag("long")
  void shouldKeepLatencyLowWhileAUserInFiftyThousandRoomsConnects() throws Exception {
    assertThat(connectAUserInFiftyThousandRooms()).isLessThan(MAX_LATENCY);
  }

  /** Returns the highest latency that other users saw. */
  private static Duration connectAUserInFiftyThousandRooms() throws Exception {
    UserId busy = fixture.user();
    RoomId last = null;
    for (int i = 0; i < 50; i++) {
      List<NewRoom> rooms =
          IntStream.range(0, 1_000)
              .mapToObj(
                  any ->
                      new NewRoom(
                          new RoomId(fixture.ids.incrementAndGet()),
                          RoomType.GROUP,
                          "one of many",
                          busy,
                          List.of(busy),
                          Instant.now()))
              .toList();
      fixture.rooms.createAll(rooms);
      last = rooms.getLast().roomId();
    }
    RoomId room = java.util.Objects.requireNonNull(last);

    return maxLatencyDuring(
        () -> {
          for (int i = 0; i < 3; i++) {
            try (RawConnection connection = fixture.connect(busy)) {
              connection.send(send(room, "in the last of them"));
              connection.await(ServerFrame.Live.class, TIMEOUT);
            }
          }
        });
  }

  @Test
  void shouldServeOthersBesideSlowReaders() throws Exception {
    floodSlowReaders();
  }

  @Test
  @Tag("long")
  void shouldKeepLatencyLowBesideSlowReaders() throws Exception {
    assertThat(floodSlowReaders()).isLessThan(MAX_LATENCY);
  }

  /** Returns the highest latency that other users saw. */
  private static Duration floodSlowReaders() throws Exception {
    List<UserId> crowd = fixture.users(3);
    RoomId loud = fixture.group(crowd);
    try (RawConnection speaker = fixture.connect(crowd.getFirst());
        RawConnection slow = fixture.connect(crowd.get(1));
        RawConnection never = fixture.connect(crowd.getLast())) {
      never.pauseReading();
      Duration slowest =
          maxLatencyDuring(
              () -> {
                for (int i = 0; i < 60; i++) {
                  if (i % 4 == 0) {
                    slow.pauseReading();
                  }
                  for (int j = 0; j < 20; j++) {
                    speaker.send(send(loud, "x".repeat(4_000)));
                  }
                  for (int j = 0; j < 20; j++) {
                    speaker.await(ServerFrame.Live.class, TIMEOUT);
                  }
                  if (i % 4 == 1) {
                    slow.resumeReading();
                  }
                  if (i % 4 != 0) { // The slow reader is never more than two rounds behind.
                    long sent = 20L * (i + 1);
                    slow.await(
                        frame ->
                            frame instanceof ServerFrame.Live live && live.message().seq() == sent,
                        TIMEOUT);
                  }
                }
              });

      assertThat(never.awaitClose(TIMEOUT)).isIn(4429, RawConnection.ABNORMAL);
      assertThat(slow.isClosed()).isFalse();
      return slowest;
    }
  }
}
