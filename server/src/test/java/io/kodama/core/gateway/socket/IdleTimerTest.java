package io.kodama.core.gateway.socket;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.gateway.socket.IdleTimer.Action;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IdleTimerTest {

  private static List<Action> ticks(IdleTimer timer, int count) {
    return Stream.generate(timer::tick).limit(count).toList();
  }

  @Test
  void shouldPingAfterOneHeartbeatAndCloseAfterAnother() {
    IdleTimer timer = new IdleTimer(ofSeconds(3), ofSeconds(1), 0);

    assertThat(ticks(timer, 7))
        .containsExactly(
            Action.NOTHING,
            Action.NOTHING,
            Action.PING,
            Action.NOTHING,
            Action.NOTHING,
            Action.NOTHING,
            Action.CLOSE);
  }

  @Test
  void shouldSpreadFirstPingsOfSimultaneousConnections() {
    List<List<Action>> all =
        LongStream.range(0, 130)
            .mapToObj(number -> ticks(new IdleTimer(ofSeconds(25), ofSeconds(1), number), 51))
            .toList();

    assertThat(
            all.stream()
                .collect(groupingBy(actions -> actions.indexOf(Action.PING) + 1, counting())))
        .hasSize(13)
        .allSatisfy(
            (tick, pinged) -> {
              assertThat(tick).isBetween(13, 25);
              assertThat(pinged).isEqualTo(10);
            });
    assertThat(all).allSatisfy(actions -> assertThat(actions.indexOf(Action.CLOSE)).isEqualTo(50));
  }

  @Test
  void shouldNeverCloseResponsiveConnection() {
    IdleTimer timer = new IdleTimer(ofSeconds(1), ofSeconds(1), 0);

    for (int i = 0; i < 100; i++) {
      assertThat(timer.tick()).isEqualTo(Action.PING);
      timer.reset();
    }
  }

  @Test
  void shouldAllowOneTickForPongWithShortHeartbeat() {
    for (var heartbeat : List.of(ofMillis(10), ofMillis(999), ofSeconds(1), ofMillis(1_500))) {
      assertThat(ticks(new IdleTimer(heartbeat, ofSeconds(1), 7), 3))
          .containsExactly(Action.PING, Action.NOTHING, Action.CLOSE);
    }
  }

  @Test
  void shouldResetOnActivity() {
    IdleTimer timer = new IdleTimer(ofSeconds(5), ofSeconds(1), 0);

    for (int i = 0; i < 10; i++) {
      assertThat(ticks(timer, 4)).isEqualTo(Collections.nCopies(4, Action.NOTHING));
      timer.reset();
    }
  }
}
