package io.kodama.core.gateway;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.gateway.Silence.Due;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SilenceTest {

  private static List<Due> ticks(Silence silence, int count) {
    return Stream.generate(silence::tick).limit(count).toList();
  }

  @Test
  void shouldAskOnceAfterAHeartbeatAndGiveUpAfterAnother() {
    Silence silence = new Silence(ofSeconds(3), ofSeconds(1), 0);

    assertThat(ticks(silence, 7))
        .containsExactly(
            Due.NOTHING, Due.NOTHING, Due.PING, Due.NOTHING, Due.NOTHING, Due.NOTHING, Due.CLOSE);
  }

  @Test
  void shouldSpreadTheFirstPingsOfThoseWhoCameTogether() {
    List<List<Due>> all =
        LongStream.range(0, 130)
            .mapToObj(number -> ticks(new Silence(ofSeconds(25), ofSeconds(1), number), 51))
            .toList();

    assertThat(all.stream().collect(groupingBy(dues -> dues.indexOf(Due.PING) + 1, counting())))
        .hasSize(13)
        .allSatisfy(
            (tick, asked) -> {
              assertThat(tick).isBetween(13, 25);
              assertThat(asked).isEqualTo(10);
            });
    assertThat(all).allSatisfy(dues -> assertThat(dues.indexOf(Due.CLOSE)).isEqualTo(50));
  }

  @Test
  void shouldNeverGiveUpWhoAnswers() {
    Silence silence = new Silence(ofSeconds(1), ofSeconds(1), 0);

    for (int i = 0; i < 100; i++) {
      assertThat(silence.tick()).isEqualTo(Due.PING);
      silence.broken();
    }
  }

  @Test
  void shouldLeaveATickForTheAnswerHoweverShortTheHeartbeat() {
    for (var heartbeat : List.of(ofMillis(10), ofMillis(999), ofSeconds(1), ofMillis(1_500))) {
      assertThat(ticks(new Silence(heartbeat, ofSeconds(1), 7), 3))
          .containsExactly(Due.PING, Due.NOTHING, Due.CLOSE);
    }
  }

  @Test
  void shouldBeginAgainWithEachSoundHeard() {
    Silence silence = new Silence(ofSeconds(5), ofSeconds(1), 0);

    for (int i = 0; i < 10; i++) {
      assertThat(ticks(silence, 4)).isEqualTo(Collections.nCopies(4, Due.NOTHING));
      silence.broken();
    }
  }
}
