package io.kodama.core.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.RetainMode;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Checks the exact bytes of event frames. Single quotes stand for double quotes. */
class LiveEventFramesTest {

  private static final RoomId ROOM = new RoomId(7);
  private static final Instant TIME = Instant.parse("2026-01-02T03:04:05.006789Z");
  private static final byte[] DATA = "[\"é😀\"]".getBytes(UTF_8);

  @Test
  void shouldEncodeEachEventOfAPublisherWithItsOwnRoomAndMode() {
    LiveEventFrames.Encoder encoder = new LiveEventFrames.Encoder(new UserId(3), "gw-1:2");
    String end = "'user_id':'3','from':'gw-1:2','timestamp':'2026-01-02T03:04:05.006Z'}";

    assertFrame(
        encoder.encode(ROOM, "a.b", DATA, RetainMode.HERE, TIME),
        "{'type':'event','room_id':'7','name':'a.b','data':['é😀'],'keep':'here'," + end);
    assertFrame(
        encoder.encode(new RoomId(80), "c", DATA, RetainMode.NO, TIME),
        "{'type':'event','room_id':'80','name':'c','data':['é😀']," + end);
  }

  @Test
  void shouldEncodeEventsWithoutPublisher() {
    assertFrame(
        LiveEventFrames.event(ROOM, "a", DATA, RetainMode.LAST, null, null, TIME),
        "{'type':'event','room_id':'7','name':'a','data':['é😀'],'keep':'last',"
            + "'timestamp':'2026-01-02T03:04:05.006Z'}");
    assertFrame(
        LiveEventFrames.watchers(ROOM, 12),
        "{'type':'event','room_id':'7','name':'watchers','data':12}");
  }

  private static void assertFrame(LiveEvent event, String expected) {
    assertThat(new String(event.frame(), UTF_8)).isEqualTo(expected.replace('\'', '"'));
  }
}
