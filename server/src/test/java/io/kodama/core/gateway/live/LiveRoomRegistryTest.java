package io.kodama.core.gateway.live;

import static io.kodama.core.live.TestLiveEvents.ROOM;
import static io.kodama.core.live.TestLiveEvents.last;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.LiveEventBus;
import io.kodama.core.live.RetainMode;
import io.kodama.model.RoomId;
import io.kodama.platform.capacity.HeapShare;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LiveRoomRegistryTest {

  private static final RoomId SLOW = new RoomId(8);

  private final SlowBus bus = new SlowBus();
  private final LiveRoomRegistry rooms =
      new LiveRoomRegistry(bus, LiveRoomTest.LIMITS, InstantSource.system());

  /** Returns room snapshots immediately, except for one room, which blocks the others. */
  private static final class SlowBus implements LiveEventBus {

    final CountDownLatch requested = new CountDownLatch(1);
    final CountDownLatch released = new CountDownLatch(1);
    private @Nullable Receiver receiver;

    @Override
    public void open(Receiver opened) {
      receiver = opened;
    }

    @Override
    public void watch(RoomId room, int watchers) {
      if (room.equals(SLOW)) {
        requested.countDown();
        try {
          released.await();
        } catch (InterruptedException e) {
          throw new AssertionError(e);
        }
      } else if (receiver != null) {
        receiver.onState(room, List.of(last("price", "1")), 0);
      }
    }

    @Override
    public void unwatch(RoomId room) {}

    @Override
    public void setSubscriberCount(RoomId room, int watchers) {}

    @Override
    public CompletionStage<Void> publish(List<LiveEvent> events) {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public void close() {}
  }

  /** A connection with its own event loop. */
  private final class TestClient {

    final EmbeddedChannel channel = new EmbeddedChannel();
    final IdleLiveConnection connection = new IdleLiveConnection(channel);
    final LiveEventScheduler loop =
        new LiveEventScheduler(
            channel.eventLoop(), IdleLiveConnection::lastWriteNanos, copies -> {});

    LiveSubscription watch(RoomId room) {
      return rooms.subscribe(room, new LiveEventWriter(connection, loop, 1 << 20), loop);
    }
  }

  private final TestClient first = new TestClient();
  private final TestClient second = new TestClient();
  private final TestClient other = new TestClient();

  @AfterEach
  void close() {

    List.of(first, second, other).forEach(client -> client.channel.finishAndReleaseAll());
  }

  private static Thread startAndWait(Runnable task) {
    Thread thread = Thread.ofPlatform().start(task);
    await().until(() -> thread.getState() == Thread.State.WAITING);
    return thread;
  }

  @Test
  void shouldDropTheValuesOfTheLargestRoomsWhenAllExceedTheirShare() {
    bus.open(rooms);
    first.watch(ROOM);
    int size = LiveRoomTest.LIMITS.keptBytes();
    List<RoomId> large =
        LongStream.range(0, HeapShare.LIVE_VALUES.count(size) + 1)
            .mapToObj(i -> new RoomId(100 + i))
            .toList();
    for (RoomId room : large) {
      first.watch(room);
      rooms.onEvents(
          List.of(new LiveEvent(room, "big", RetainMode.LAST, null, size, "big".getBytes(UTF_8))));
    }

    second.watch(ROOM);
    assertThat(second.connection.drainOutput()).contains("price=1");
    large.forEach(other::watch);
    assertThat(other.connection.drainOutput().split("big", -1).length - 1)
        .isBetween(large.size() / 2, large.size() - 1);
  }

  @Test
  void shouldSendSnapshotToWatcherWhoJoinsAsLastOneLeaves() throws InterruptedException {
    bus.open(rooms);
    LiveSubscription subscription = first.watch(ROOM);
    assertThat(first.connection.drainOutput()).contains("price=1");

    Thread slow = Thread.ofPlatform().start(() -> other.watch(SLOW));
    bus.requested.await();
    Thread leaving = startAndWait(() -> rooms.unsubscribe(ROOM, subscription, first.loop));
    Thread joining = startAndWait(() -> second.watch(ROOM));
    bus.released.countDown();
    for (Thread thread : List.of(slow, leaving, joining)) {
      thread.join();
    }

    assertThat(second.connection.drainOutput()).contains("price=1");
  }
}
