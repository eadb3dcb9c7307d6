package io.kodama.feature.notifications.push;

import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.model.PushKind;
import io.kodama.platform.outbound.PushOutcome;

/** Somebody who shows notifications on devices. Any number of threads; blocks. */
public interface PushService extends AutoCloseable {

  PushKind kind();

  /**
   * The part of the service that fails or stands as one: its host. Who is slow there slows nobody
   * who is elsewhere.
   */
  String host(Subscription device);

  /**
   * Whether of all that is sent to a device while it is off one notification is kept, and not one
   * for each room.
   */
  default boolean keepsOne(Subscription device) {
    return false;
  }

  /**
   * Hands over one notification. It takes the place of an earlier one of the same room on that
   * device.
   *
   * @return within some ten seconds; never throws for what the service or the network does
   */
  PushOutcome send(Subscription device, Notification notification) throws InterruptedException;

  @Override
  void close();
}
