package io.kodama.core.gateway.live;

import static io.kodama.core.live.TestLiveEvents.ROOM;
import static io.kodama.core.live.TestLiveEvents.event;
import static io.kodama.core.live.TestLiveEvents.last;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.live.LiveConfig;
import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.RetainMode;
import io.kodama.platform.capacity.EvictingBudget;
import io.kodama.platform.config.Rate;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LiveRoomTest {

  private static final Rate UNLIMITED = new Rate(1_000_000, Duration.ofSeconds(1), 1_000_000);
  static final LiveConfig LIMITS =
      new LiveConfig(10, UNLIMITED, UNLIMITED, 4096, 100, 1 << 20, 1 << 20, UNLIMITED);

  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final IdleLiveConnection connection = new IdleLiveConnection(channel);
  private final LiveEventScheduler loop =
      new LiveEventScheduler(channel.eventLoop(), IdleLiveConnection::lastWriteNanos, copies -> {});
  private final LiveRoom room = new LiveRoom(ROOM, LIMITS, new EvictingBudget(Long.MAX_VALUE));

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  @Test
  void shouldSendSnapshotAfterEarlierEvents() {
    channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(1 << 20, 1 << 21));
    room.replaceState(List.of(), 0, Instant.EPOCH);
    LiveSubscription subscription =
        new LiveSubscription(new LiveEventWriter(connection, loop, 1 << 20), room);
    room.subscribe(subscription, loop);
    connection.drainOutput();
    for (int i = 0; i < 40; i++) {
      room.onEvent(event("flood", i + "x".repeat(3_000)));
    }
    room.onEvent(last("price", "1"));
    room.resendState(subscription, loop);

    String all = connection.drainOutput();
    assertThat(all).contains("flood=39x");
    assertThat(all.indexOf("price=1")).isGreaterThan(all.indexOf("flood=39x"));
  }

  @Test
  void shouldNotSendNewWatcherEventsOlderThanSnapshot() {
    room.replaceState(List.of(), 0, Instant.EPOCH);
    LiveSubscription gone =
        new LiveSubscription(new LiveEventWriter(connection, loop, 1 << 20), room);
    room.subscribe(gone, loop);
    connection.drainOutput();
    for (int i = 0; i < 40; i++) {
      room.onEvent(event("flood", i + "x".repeat(3_000)));
    }
    room.onEvent(last("price", "1"));
    channel.runPendingTasks(); // One round sends part of the events.
    room.unsubscribe(gone, loop);
    channel.flush();
    channel.releaseOutbound();
    room.onEvent(event("heart", "2"));
    room.onEvent(last("price", "3"));
    room.subscribe(
        new LiveSubscription(new LiveEventWriter(connection, loop, 1 << 20), room), loop);

    assertThat(connection.drainOutput())
        .contains("price=3")
        .doesNotContain("flood", "heart", "price=1");
  }

  @Test
  void shouldSendNewWatcherOnlyTheEventsAfterItsSnapshot() {
    room.replaceState(List.of(), 0, Instant.EPOCH);
    IdleLiveConnection other = new IdleLiveConnection(new EmbeddedChannel());
    room.subscribe(new LiveSubscription(new LiveEventWriter(other, loop, 1 << 20), room), loop);
    room.onEvent(event("heart", "1"));
    room.subscribe(
        new LiveSubscription(new LiveEventWriter(connection, loop, 1 << 20), room), loop);
    room.onEvent(event("heart", "2"));

    assertThat(connection.drainOutput()).contains("heart=2").doesNotContain("heart=1");
    assertThat(other.drainOutput()).containsSubsequence("heart=1", "heart=2");
  }

  @Test
  void shouldUpdateNewWatcherWhenCountChangesBack() {
    room.replaceState(List.of(), 1, Instant.EPOCH);
    room.subscribe(
        new LiveSubscription(new LiveEventWriter(connection, loop, 1 << 20), room), loop);
    assertThat(connection.drainOutput()).contains("\"data\":2");

    room.setRemoteSubscribers(0);
    room.sendCountIfChanged();
    room.sendCountIfChanged();

    assertThat(connection.drainOutput()).containsOnlyOnce("\"data\":1");
  }

  /** A room that was watched until a moment ago still receives events. */
  @Test
  void shouldSendRetainedEventOnceWhenItArrivedBeforeSnapshot() {
    room.onEvent(last("price", "1"));
    room.subscribe(
        new LiveSubscription(new LiveEventWriter(connection, loop, 1 << 20), room), loop);
    room.replaceState(List.of(last("price", "1")), 0, Instant.EPOCH);

    assertThat(connection.drainOutput()).containsOnlyOnce("price=1");
  }

  @Test
  void shouldSendRestoredConnectionValueOnlyIfItWasRemoved() {
    LiveEvent cursor = event(ROOM, "cursor", "1", RetainMode.HERE, "there:1");
    room.replaceState(List.of(cursor), 0, Instant.EPOCH);
    room.subscribe(
        new LiveSubscription(new LiveEventWriter(connection, loop, 1 << 20), room), loop);
    assertThat(connection.drainOutput()).contains("cursor=1");

    room.onEvent(event(ROOM, "cursor", "1", RetainMode.HERE, "there:1"));
    assertThat(connection.drainOutput()).isEmpty();

    room.replaceState(List.of(), 0, Instant.EPOCH);
    room.onEvent(cursor);
    assertThat(connection.drainOutput()).contains("cursor=1");
  }
}
