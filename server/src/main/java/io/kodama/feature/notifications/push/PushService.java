package io.kodama.feature.notifications.push;

import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.model.PushKind;
import io.kodama.platform.outbound.PushOutcome;

/** A service that delivers push notifications to devices. Thread-safe; blocks. */
public interface PushService extends AutoCloseable {

  PushKind kind();

  /**
   * Returns the host that serves a device. It is the unit of failure isolation: a slow host does
   * not delay others.
   */
  String host(Subscription device);

  /**
   * Returns true if the service keeps only one notification in total while the device is offline,
   * instead of one per room.
   */
  default boolean keepsOnlyLatest(Subscription device) {
    return false;
  }

  /**
   * Sends one notification. It replaces an earlier one for the same room on that device.
   *
   * @return the outcome, within about ten seconds; service and network failures are never thrown
   */
  PushOutcome send(Subscription device, PushNotification notification) throws InterruptedException;

  @Override
  void close();
}
