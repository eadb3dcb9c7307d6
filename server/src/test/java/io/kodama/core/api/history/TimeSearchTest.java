package io.kodama.core.api.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeSearchTest {

  private int reads;

  private long find(long expiredSeq, long lastSeq, long second, LongUnaryOperator secondOf) {
    return 1
        + TimeSearch.seqBefore(
            expiredSeq,
            lastSeq,
            Instant.ofEpochSecond(second),
            seqs -> {
              reads++;
              return seqs.stream()
                  .collect(
                      Collectors.toMap(
                          seq -> seq, seq -> Instant.ofEpochSecond(secondOf.applyAsLong(seq))));
            });
  }

  @ParameterizedTest
  @CsvSource({"0, 51", "6, 60", "77777, 777770", "100000, 1000000", "100001, 1000001"})
  void shouldFindFirstOfMillionMessagesInFourReads(long second, long expected) {
    assertThat(find(50, 1_000_000, second, seq -> seq / 10)).isEqualTo(expected);
    assertThat(reads).isLessThanOrEqualTo(4);
  }

  @Test
  void shouldFindEveryMessageOfRoomWithLaterImport() {
    LongUnaryOperator secondOf = seq -> seq > 300 && seq <= 700 ? seq : 10_000 + seq;
    for (long seq = 1; seq <= 1_000; seq++) {
      assertThat(find(0, 1_000, secondOf.applyAsLong(seq), secondOf)).isEqualTo(seq);
    }
  }

  @Test
  void shouldReadNothingInEmptyRoom() {
    assertThat(find(0, 0, 5, seq -> seq)).isEqualTo(1);
    assertThat(reads).isZero();
  }
}
