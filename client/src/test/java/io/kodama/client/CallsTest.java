package io.kodama.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.kodama.client.frame.FrameCodec;
import io.kodama.client.frame.RoomCall;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallsTest {

  /** A JSON string of exactly 64 KiB. */
  private static final String LARGEST = "\"" + "é".repeat(32_767) + "\"";

  private final Calls calls = new Calls(new OutboundLock());

  @BeforeEach
  void connect() {
    calls.onConnected(List.of(Calls.FEATURE));
  }

  @Test
  void shouldIgnoreEndOfEarlierCall() {
    calls.onCall(call("2", "ringing"));
    calls.onCall(call("1", "ended"));
    assertThat(calls.current()).containsExactly(Map.entry("room", call("2", "ringing")));

    calls.onCall(call("2", "ended"));
    assertThat(calls.current()).isEmpty();
  }

  @Test
  void shouldDropCallsAndUnsentSignalsOnDisconnect() {
    calls.onCall(call("1", "active"));
    assertThat(calls.signal("1", "bob", "1")).isTrue();

    calls.onDisconnected();
    assertThat(calls.signal("1", "bob", "2")).isFalse();
    connect();

    assertThat(calls.current()).isEmpty();
    assertThat(calls.next()).isNull();
  }

  @Test
  void shouldNotSignalToServerWithoutCalls() {
    calls.onConnected(List.of());

    assertThat(calls.isAvailable()).isFalse();
    assertThat(calls.signal("1", "bob", "1")).isFalse();
  }

  @Test
  void shouldDropSignalsWhileQueueIsFull() {
    for (int i = 0; i < 15; i++) {
      assertThat(calls.signal("1", "peer" + i, LARGEST)).isTrue();
    }
    assertThat(calls.signal("1", "bob", LARGEST)).isFalse();

    assertThat(calls.next().encode(new FrameCodec())).asString(UTF_8).contains("peer0");
    assertThat(calls.signal("1", "bob", LARGEST)).isTrue();
  }

  @Test
  void shouldMeasureDataInBytes() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> calls.signal("1", "bob", LARGEST.replaceFirst("é", "あ")))
        .withMessageContaining("64 KiB");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{", "1 2", "1,\"to\":\"eve\"", "\"\\ud800\""})
  void shouldRejectInvalidData(String data) {
    assertThatIllegalArgumentException().isThrownBy(() -> calls.signal("1", "bob", data));
  }

  private static RoomCall call(String callId, String state) {
    return new RoomCall("room", callId, state, List.of(), false, null);
  }
}
