package io.kodama.feature.notifications.push;

import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A push notification for one device, summarizing all new messages in a room.
 *
 * @param userId the device's user
 * @param seq the newest message that it covers
 * @param count the number of messages that it covers
 * @param title the room name, or the sender's name in a direct room
 * @param body the sender and the content, as far as they may be sent through this service
 * @param urgent whether it should wake a device in power-saving mode, because the user is addressed
 *     directly
 * @param lifetime its time to live; greater than zero
 * @param total a summary of all rooms including this one, for services that keep only one
 *     notification while a device is offline; null if no other room has new messages
 * @param threadSeq the root message of the thread, if {@code seq} is a reply that is shown only in
 *     its thread; otherwise null
 */
public record PushNotification(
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

  /** Creates a notification without a summary of other rooms. */
  public PushNotification(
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

  /**
   * Returns the collapse key. It is the same for all notifications of a room, so a later one
   * replaces an earlier one.
   */
  public String topic() {
    return "room-" + roomId;
  }

  /** Omits the text. */
  @Override
  public String toString() {
    return "PushNotification[room=%s, seq=%d, count=%d]".formatted(roomId, seq, count);
  }
}
