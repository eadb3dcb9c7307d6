package io.kodama.core.receipts.memory;

import io.kodama.core.receipts.DeliveryReceipts;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * Keeps receipts in memory, including those of the last 25,000 to 50,000 pairs of a device and a
 * room. Thread-safe.
 */
public final class MemoryDeliveryReceipts implements DeliveryReceipts {
  private static final int DEVICE_GENERATION_SIZE = 25_000;

  private record Key(RoomId room, UserId user) {}

  private record DeviceKey(RoomId room, UserId user, DeviceId device) {}

  private final ReceiptTable<Key> ofUsers;
  private final ReceiptTable<DeviceKey> ofDevices;

  /**
   * @param nanoClock {@link System#nanoTime}, or a test clock
   */
  public MemoryDeliveryReceipts(LongSupplier nanoClock) {
    ofUsers = new ReceiptTable<>(nanoClock, RETENTION, Integer.MAX_VALUE);
    ofDevices = new ReceiptTable<>(nanoClock, DEVICE_RETENTION, DEVICE_GENERATION_SIZE);
  }

  @Override
  public void delivered(RoomId room, UserId user, long seq) {
    ofUsers.advance(new Key(room, user), seq);
  }

  @Override
  public void delivered(RoomId room, UserId user, DeviceId device, long seq) {
    delivered(room, user, seq);
    ofDevices.advance(new DeviceKey(room, user, device), seq);
  }

  @Override
  public CompletionStage<Map<RoomId, List<Long>>> delivered(Map<RoomId, List<UserId>> members) {
    Map<RoomId, List<Long>> delivered = new HashMap<>();
    members.forEach(
        (room, users) ->
            delivered.put(
                room, users.stream().map(user -> ofUsers.get(new Key(room, user))).toList()));
    return CompletableFuture.completedFuture(delivered);
  }

  @Override
  public CompletionStage<List<Long>> deliveredToDevices(
      RoomId room, UserId user, List<DeviceId> devices) {
    return CompletableFuture.completedFuture(
        devices.stream().map(device -> ofDevices.get(new DeviceKey(room, user, device))).toList());
  }
}
