package io.kodama.feature.slack.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.ids.IdGenerator;
import io.kodama.platform.ids.NodeNumber;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SlackTsTest {
  private static final Instant COMMIT = Instant.ofEpochSecond(1_800_000_000L);

  private final IdGenerator ids = new IdGenerator(NodeNumber.fixed(1), () -> COMMIT);

  private SlackTs ts(long room, long seq, Instant sent, Instant cutover) {
    return SlackTs.of(
        new Message(
            new RoomId(room),
            seq,
            new MessageId(ids.getAsLong()),
            new UserId(1),
            new UUID(0, seq),
            "text",
            "hi",
            sent),
        cutover);
  }

  @Test
  void shouldSortLikeSeqWhenSendTimesAreOutOfOrder() {
    Random random = new Random(44);
    List<SlackTs> all =
        LongStream.rangeClosed(1, 200)
            .mapToObj(
                seq ->
                    ts(
                        1,
                        seq,
                        COMMIT.plusMillis(random.nextInt(-5_000, 5_000)),
                        seq < 100 ? COMMIT : Instant.EPOCH))
            .toList();
    assertThat(all)
        .isSorted()
        .doesNotHaveDuplicates()
        .allMatch(ts -> SlackTs.parse(ts.toString()).equals(Optional.of(ts)));
  }

  @Test
  void shouldKeepTheTimeOfAnImportedMessage() {
    assertThat(ts(1, 3_000_042, Instant.ofEpochSecond(1_500_000_000L), COMMIT))
        .hasToString("1500000000.000042");
  }

  @Test
  void shouldParseUnixTimesAndNothingElse() {
    assertThat(SlackTs.parse("0")).contains(new SlackTs(0, 0));
    assertThat(SlackTs.parse("17.5")).contains(new SlackTs(17, 500_000));
    assertThat(SlackTs.parse("17.1234567")).contains(new SlackTs(17, 123_456));
    assertThat(List.of("", "-1", "1.2.3", "now", "9".repeat(30)))
        .allMatch(text -> SlackTs.parse(text).isEmpty());
  }

  @Test
  void shouldNeverChangeEitherFormat() {
    assertThat(ts(1, 7, COMMIT, COMMIT)).hasToString("1800000000.000007");
    assertThat(ts(1, 7, COMMIT, COMMIT.minusMillis(1))).hasToString("1800000000.078796");
  }

  @Test
  void shouldDifferBetweenRoomsThatWereCreatedTogether() {
    assertThat(
            LongStream.generate(ids)
                .limit(100)
                .mapToObj(room -> ts(room, 1, COMMIT, Instant.EPOCH)))
        .doesNotHaveDuplicates();
  }
}
