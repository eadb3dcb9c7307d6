package io.kodama.core.gateway.live;

import static io.kodama.core.live.Events.ROOM;
import static io.kodama.core.live.Events.last;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.live.LiveBus;
import io.kodama.core.live.LiveEvent;
import io.kodama.model.RoomId;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LiveRoomsTest {

  private static final RoomId SLOW = new RoomId(8);

  private final SlowBus bus = new SlowBus();
  private final LiveRooms rooms =
      new LiveRooms(bus, LiveRoomTest.LIMITS, Duration.ofDays(1), InstantSource.system());

  /** Returns room snapshots immediately, except for one room, which blocks the others. */
  private static final class SlowBus implements LiveBus {

    final CountDownLatch asked = new CountDownLatch(1);
    final CountDownLatch answered = new CountDownLatch(1);
    private @Nullable Receiver receiver;

    @Override
    public void open(Receiver opened) {
      receiver = opened;
    }

    @Override
    public void watch(RoomId room, int watchers) {
      if (room.equals(SLOW)) {
        asked.countDown();
        try {
          answered.await();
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
    public void count(RoomId room, int watchers) {}

    @Override
    public CompletionStage<Void> publish(List<LiveEvent> events) {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public void close() {}
  }

  /** A connection with its own event loop. */
  private final class Guest {

    final EmbeddedChannel channel = new EmbeddedChannel();
    final Idle connection = new Idle(channel);
    final LiveLoop loop = new LiveLoop(channel.eventLoop(), Idle::lastWriteNanos, copies -> {});

    Place watch(RoomId room) {
      return rooms.watch(room, new Viewer(connection, loop, 1 << 20), loop);
    }
  }

  private final Guest first = new Guest();
  private final Guest second = new Guest();
  private final Guest other = new Guest();

  @AfterEach
  void close() {
    rooms.close();
    List.of(first, second, other).forEach(guest -> guest.channel.finishAndReleaseAll());
  }

  private static Thread startAndWait(Runnable task) {
    Thread thread = Thread.ofPlatform().start(task);
    await().until(() -> thread.getState() == Thread.State.WAITING);
    return thread;
  }

  @Test
  void shouldSayHowARoomStandsToWhoComesAsTheLastOneLeaves() throws InterruptedException {
    rooms.open();
    Place place = first.watch(ROOM);
    assertThat(first.connection.written()).contains("price=1");

    Thread slow = Thread.ofPlatform().start(() -> other.watch(SLOW));
    bus.asked.await();
    Thread leaving = startAndWait(() -> rooms.leave(ROOM, place, first.loop));
    Thread coming = startAndWait(() -> second.watch(ROOM));
    bus.answered.countDown();
    for (Thread thread : List.of(slow, leaving, coming)) {
      thread.join();
    }

    assertThat(second.connection.written()).contains("price=1");
  }
}
