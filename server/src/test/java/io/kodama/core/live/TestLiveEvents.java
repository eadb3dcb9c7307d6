package io.kodama.core.live;

import io.kodama.model.RoomId;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Factories for test events. */
public final class TestLiveEvents {

  public static final RoomId ROOM = new RoomId(7);

  private TestLiveEvents() {}

  public static LiveEvent event(String name, String data) {
    return event(ROOM, name, data, RetainMode.NO, "here:1");
  }

  public static LiveEvent last(String name, String data) {
    return event(ROOM, name, data, RetainMode.LAST, "here:1");
  }

  public static LiveEvent event(
      RoomId room, String name, String data, RetainMode keep, @Nullable String from) {
    byte[] frame = (name + "=" + data).getBytes(StandardCharsets.UTF_8);
    return new LiveEvent(room, name, keep, from, data.equals("null") ? 0 : data.length(), frame);
  }

  /** Returns the event as {@code name=data}. */
  public static String text(LiveEvent event) {
    return new String(event.frame(), StandardCharsets.UTF_8);
  }
}
