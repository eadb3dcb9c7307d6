package io.kodama.feature.notifications.push.http;

import io.kodama.feature.notifications.push.PushNotification;
import io.kodama.feature.notifications.push.PushNotification.Cause;
import io.kodama.feature.notifications.store.Badge;
import io.kodama.feature.notifications.store.CallPushStore.StopReason;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;

/** Sample notifications for tests of push services. */
public final class SampleNotifications {

  public static final PushNotification NOTIFICATION =
      new PushNotification(
          new UserId(7),
          new DeviceId("phone"),
          new RoomId(5),
          12,
          3,
          "花見",
          "3 new messages, Ann: on my way",
          true,
          Duration.ofHours(2),
          null,
          null,
          null,
          new Cause.NewMessages());

  /** The largest possible notification, with names and excerpt in four-byte characters. */
  public static final PushNotification LARGEST =
      new PushNotification(
          new UserId(Long.MAX_VALUE),
          new DeviceId("phone"),
          new RoomId(Long.MAX_VALUE),
          Long.MAX_VALUE,
          100,
          "𠮷".repeat(100),
          "新着100件 " + "𠮷".repeat(64) + ": " + "𠮷".repeat(200) + "…",
          true,
          Duration.ofDays(28),
          "50件の会話に新着メッセージ計5000件",
          Long.MAX_VALUE,
          new Badge(Integer.MAX_VALUE, Integer.MAX_VALUE),
          new PushNotification.Cause.NewMessages());

  public static final PushNotification RING = call(new Cause.Ring(9));
  public static final PushNotification RING_STOP = call(new Cause.RingStop(9, StopReason.ANSWERED));

  /** The payload limit of Apple, Google and browsers, in bytes. */
  public static final int MAX_PAYLOAD_BYTES = 4096;

  private SampleNotifications() {}

  private static PushNotification call(Cause cause) {
    return new PushNotification(
        new UserId(7),
        new DeviceId("phone"),
        new RoomId(5),
        0,
        0,
        "Ann",
        "Call",
        true,
        Duration.ofSeconds(45),
        null,
        null,
        null,
        cause);
  }
}
