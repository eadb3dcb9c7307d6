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

  private static Transcript of(Message... messages) {
    Transcript transcript = new Transcript(List.of("room"));
    transcript.readOn(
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
  void shouldFindNothingWrongWithAWholeHistory() {
    Transcript whole = of(message(1, "a"), message(2, "b"), message(3, "c"));

    assertThat(whole.messages()).isEqualTo(3);
    assertThat(whole.misplaced()).isZero();
    assertThat(whole.has(new Heard("room", 3, "c", 0))).isTrue();
  }

  @Test
  void shouldFindGapsDoublesAndOthersInTheirPlaces() {
    assertThat(of(message(1, "a"), message(3, "b")).misplaced()).isEqualTo(1);
    assertThat(of(message(1, "a"), message(2, "a")).misplaced()).isEqualTo(1);
    assertThat(of(message(1, "a")).has(new Heard("room", 1, "b", 0))).isFalse();
    assertThat(of(message(1, "a")).has(new Heard("room", 2, "a", 0))).isFalse();
  }
}
