package io.kodama.core.gateway.live;

import static io.kodama.core.live.Events.ROOM;
import static io.kodama.core.live.Events.event;
import static io.kodama.core.live.Events.last;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.platform.config.LiveConfig;
import io.kodama.platform.config.Rate;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LiveRoomTest {

  private static final Rate MANY = new Rate(1_000_000, Duration.ofSeconds(1), 1_000_000);
  static final LiveConfig LIMITS =
      new LiveConfig(10, MANY, MANY, 4096, 100, 1 << 20, 1 << 20, MANY);

  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final Idle connection = new Idle(channel);
  private final LiveLoop loop =
      new LiveLoop(channel.eventLoop(), Idle::lastWriteNanos, copies -> {});
  private final LiveRoom room = new LiveRoom(ROOM, LIMITS);

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  @Test
  void shouldSayHowItStandsAfterAllThatWasHeardBefore() {
    channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(1 << 20, 1 << 21));
    room.stand(List.of(), 0, Instant.EPOCH);
    Place place = new Place(new Viewer(connection, loop, 1 << 20), room);
    room.take(place, loop);
    connection.written();
    for (int i = 0; i < 40; i++) {
      room.hear(event("flood", i + "x".repeat(3_000)));
    }
    room.hear(last("price", "1"));
    room.repeat(place, loop);

    String all = connection.written();
    assertThat(all).contains("flood=39x");
    assertThat(all.indexOf("price=1")).isGreaterThan(all.indexOf("flood=39x"));
  }

  @Test
  void shouldTellANewcomerNothingThatIsOlderThanHowItStands() {
    room.stand(List.of(), 0, Instant.EPOCH);
    Place gone = new Place(new Viewer(connection, loop, 1 << 20), room);
    room.take(gone, loop);
    connection.written();
    for (int i = 0; i < 40; i++) {
      room.hear(event("flood", i + "x".repeat(3_000)));
    }
    room.hear(last("price", "1"));
    channel.runPendingTasks(); // One round sends part of the events.
    room.leave(gone, loop);
    channel.flush();
    channel.releaseOutbound();
    room.hear(event("heart", "2"));
    room.hear(last("price", "3"));
    room.take(new Place(new Viewer(connection, loop, 1 << 20), room), loop);

    assertThat(connection.written())
        .contains("price=3")
        .doesNotContain("flood", "heart", "price=1");
  }

  /** A room that was watched until a moment ago still receives events. */
  @Test
  void shouldTellAllThatItKeepsWhenSomeOfItWasHeardBeforeItWasKnown() {
    room.hear(last("price", "1"));
    room.take(new Place(new Viewer(connection, loop, 1 << 20), room), loop);
    room.stand(List.of(last("price", "1")), 0, Instant.EPOCH);

    assertThat(connection.written()).containsOnlyOnce("price=1");
  }
}
