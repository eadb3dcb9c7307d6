package io.kodama.core.deliveryreceipts;

import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Records which messages users' devices have received. Thread-safe and non-blocking. */
public interface DeliveryReceipts {

  /**
   * How long a receipt is kept, as far as capacity allows. It exceeds any delay before a
   * notification.
   */
  Duration RETENTION = Duration.ofMinutes(15);

  /**
   * How long the receipts of single devices are kept for delivery reports, as far as capacity
   * allows.
   */
  Duration DEVICE_RETENTION = Duration.ofDays(3);

  /**
   * Records that one of the user's devices has the room's messages up to this one. The position
   * never moves back.
   */
  void delivered(RoomId room, UserId user, long seq);

  /** Records a receipt, and also the device that sent it. */
  void delivered(RoomId room, UserId user, DeviceId device, long seq);

  /** Signals that one of the user's connections has closed, so its receipts can be stored. */
  default void onDisconnected(UserId user) {}

  /**
   * Returns each device's delivered sequence number, in request order, or 0 if unknown. It can be a
   * few seconds behind.
   *
   * @param devices at least one
   */
  CompletionStage<List<Long>> deliveredToDevices(RoomId room, UserId user, List<DeviceId> devices);

  /**
   * Returns each user's delivered sequence number per room, in request order, or 0 if unknown. One
   * round trip covers all rooms. Completes exceptionally if the receipt store is unavailable.
   */
  CompletionStage<Map<RoomId, List<Long>>> delivered(Map<RoomId, List<UserId>> members);
}
