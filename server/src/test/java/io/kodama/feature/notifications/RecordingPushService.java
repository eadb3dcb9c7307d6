package io.kodama.feature.notifications;

import io.kodama.feature.notifications.push.PushNotification;
import io.kodama.feature.notifications.push.PushService;
import io.kodama.feature.notifications.store.DeviceStore.Payload;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.model.PushKind;
import io.kodama.model.RoomId;
import io.kodama.platform.outbound.PushOutcome;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A push service that records its calls and returns queued outcomes. It accepts if none is queued.
 */
final class RecordingPushService implements PushService {

  final List<PushNotification> sent = new CopyOnWriteArrayList<>();
  final List<Subscription> devices = new CopyOnWriteArrayList<>();

  /** The time of the first call for each room, from {@link System#nanoTime}. */
  final Map<RoomId, Long> firstSentNanos = new ConcurrentHashMap<>();

  final Queue<PushOutcome> outcomes = new ConcurrentLinkedQueue<>();

  @Override
  public PushKind kind() {
    return PushKind.FCM;
  }

  @Override
  public String host(Subscription device) {
    return "host";
  }

  @Override
  public boolean keepsOnlyLatest(Subscription device) {
    return device.payload() == Payload.NOTIFICATION;
  }

  @Override
  public PushOutcome send(Subscription device, PushNotification notification) {
    devices.add(device);
    if (notification.roomId() != null) {
      firstSentNanos.putIfAbsent(notification.roomId(), System.nanoTime());
    }
    sent.add(notification);
    PushOutcome outcome = outcomes.poll();
    return outcome == null ? new PushOutcome.Accepted() : outcome;
  }

  @Override
  public void close() {}
}
