package io.kodama.verify.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.frame.Message;
import io.kodama.client.http.MessagePage;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that every kind of defect in a history is detected. */
@Tag("system")
class TranscriptTest {

  private static DrillHistory of(Message... messages) {
    DrillHistory transcript = new DrillHistory(List.of("room"));
    transcript.readNew(
        (room, seq) ->
            new MessagePage(
                List.of(messages).stream().filter(message -> message.seq() > seq).limit(2).toList(),
                messages.length > 0 && messages[messages.length - 1].seq() > seq + 2));
    return transcript;
  }

  private static Message message(long seq, String clientId) {
    return new Message("room", seq, "" + seq, "ann", clientId, "hi", "text", Instant.EPOCH);
  }

  @Test
  void shouldAcceptCompleteHistory() {
    DrillHistory complete = of(message(1, "a"), message(2, "b"), message(3, "c"));

    assertThat(complete.messageCount()).isEqualTo(3);
    assertThat(complete.countMisplaced()).isZero();
    assertThat(complete.contains(new ReceivedDrillMessage("room", 3, "c", 0))).isTrue();
  }

  @Test
  void shouldDetectGapsDuplicatesAndMismatches() {
    assertThat(of(message(1, "a"), message(3, "b")).countMisplaced()).isEqualTo(1);
    assertThat(of(message(1, "a"), message(2, "a")).countMisplaced()).isEqualTo(1);
    assertThat(of(message(1, "a")).contains(new ReceivedDrillMessage("room", 1, "b", 0))).isFalse();
    assertThat(of(message(1, "a")).contains(new ReceivedDrillMessage("room", 2, "a", 0))).isFalse();
  }
}
