package io.kodama.feature.notifications.push;

import io.kodama.feature.notifications.store.Badge;
import io.kodama.feature.notifications.store.CallPushStore.StopReason;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A push notification for one device, usually a summary of all new messages in a room.
 *
 * @param userId the device's user
 * @param roomId null for a test notification
 * @param seq the newest message that it covers; 0 for none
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
 * @param badge the numbers for the app icon; null to leave it unchanged
 */
public record PushNotification(
    UserId userId,
    DeviceId deviceId,
    @Nullable RoomId roomId,
    long seq,
    int count,
    String title,
    String body,
    boolean urgent,
    Duration lifetime,
    @Nullable String total,
    @Nullable Long threadSeq,
    @Nullable Badge badge,
    Cause cause) {

  /** Why the notification is sent. An {@code id} is the same for each retry. */
  public sealed interface Cause {
    record NewMessages() implements Cause {}

    record Reminder(long id) implements Cause {}

    record Test(long id) implements Cause {}

    record Ring(long callId) implements Cause {}

    /** Replaces the {@link Ring} of the same call, without a sound. */
    record RingStop(long callId, StopReason reason) implements Cause {}
  }

  /**
   * Returns the collapse key. It is the same for all new messages of a room, so a later one
   * replaces an earlier one.
   */
  public String topic() {
    return switch (cause) {
      case Cause.NewMessages _ -> "room-" + roomId;
      // The padding keeps a topic valid base64url, for Web Push services that decode it.
      case Cause.Reminder(long id) -> "reminder-%019d".formatted(id);
      case Cause.Test(long id) -> "test-%019d".formatted(id);
      case Cause.Ring(long id) -> "call-%019d".formatted(id);
      case Cause.RingStop stop -> "call-%019d".formatted(stop.callId());
    };
  }

  /** Omits the text. */
  @Override
  public String toString() {
    return "PushNotification[room=%s, seq=%d, count=%d]".formatted(roomId, seq, count);
  }
}
