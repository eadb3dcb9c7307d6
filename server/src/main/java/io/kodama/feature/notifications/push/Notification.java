package io.kodama.feature.notifications.push;

import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What a device is to show: one for all that is new in a room.
 *
 * @param userId whose device
 * @param seq the newest message that it tells of
 * @param count how many messages it stands for
 * @param title the room, or who writes in a direct one
 * @param body who wrote, and what, as far as that may leave the server this way
 * @param urgent whether it is worth to wake a device that saves power: somebody is addressed
 * @param lifetime how long it is worth showing, more than zero
 * @param total what is new in all rooms, this one included, for services that keep one notification
 *     of all while a device is off; null when there is nothing in others
 * @param threadSeq the first message of the thread, if {@code seq} is a reply that only its thread
 *     shows; otherwise null
 */
public record Notification(
    UserId userId,
    DeviceId deviceId,
    RoomId roomId,
    long seq,
    int count,
    String title,
    String body,
    boolean urgent,
    Duration lifetime,
    @Nullable String total,
    @Nullable Long threadSeq) {

  /** One that says nothing of other rooms. */
  public Notification(
      UserId userId,
      DeviceId deviceId,
      RoomId roomId,
      long seq,
      int count,
      String title,
      String body,
      boolean urgent,
      Duration lifetime) {
    this(userId, deviceId, roomId, seq, count, title, body, urgent, lifetime, null, null);
  }

  /** The same for all notifications of a room: the later takes the place of the earlier. */
  public String topic() {
    return "room-" + roomId;
  }

  /** Without its text. */
  @Override
  public String toString() {
    return "Notification[room=%s, seq=%d, count=%d]".formatted(roomId, seq, count);
  }
}
