package io.kodama.core.deliveryreceipts.redis;

import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.redis.RedisClients;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/**
 * Delivery receipts as the servers up to 0.4.0 store them. Remove it when 0.4.0 can no longer join
 * a cluster. Thread-safe.
 *
 * <p>{@code kodama:delivered:<room>} has user ids as members and is written every 200 ms. {@code
 * kodama:received:<period>:<room>} has {@code <user>:<device>} and is written every 5 s. Each
 * period starts a new set, so that former devices do not accumulate in an active room.
 */
final class OldFormatReceipts implements DeliveryReceipts, AutoCloseable {
  private static final String PREFIX = "kodama:delivered:";
  private static final Duration FLUSH_INTERVAL = Duration.ofMillis(200);
  private static final Duration DEVICE_FLUSH_INTERVAL = Duration.ofSeconds(5);

  private record UserDevice(UserId user, DeviceId device) {
    @Override
    public String toString() {
      return user + ":" + device;
    }
  }

  private final InstantSource clock;
  private final ReceiptSets<UserId> ofUsers;
  private final ReceiptSets<UserDevice> ofDevices;
  private final List<Future<?>> flushTasks;

  /**
   * @param redis not closed by this object
   */
  OldFormatReceipts(RedisClients redis, InstantSource clock) {
    this.clock = clock;
    ofUsers = new ReceiptSets<>(redis, RETENTION);
    ofDevices = new ReceiptSets<>(redis, DEVICE_RETENTION);
    flushTasks =
        List.of(
            redis.every(FLUSH_INTERVAL, () -> ofUsers.flush(PREFIX)),
            redis.every(DEVICE_FLUSH_INTERVAL, () -> ofDevices.flush(devicePrefix(0))));
  }

  private String devicePrefix(int periodsAgo) {
    return "kodama:received:" + (clock.millis() / DEVICE_RETENTION.toMillis() - periodsAgo) + ":";
  }

  @Override
  public void delivered(RoomId room, UserId user, long seq) {
    ofUsers.add(room, user, seq);
  }

  @Override
  public void delivered(RoomId room, UserId user, DeviceId device, long seq) {
    delivered(room, user, seq);
    ofDevices.add(room, new UserDevice(user, device), seq);
  }

  @Override
  public CompletionStage<Map<RoomId, List<Long>>> delivered(Map<RoomId, List<UserId>> members) {
    Map<RoomId, CompletableFuture<List<Long>>> responses = new HashMap<>();
    members.forEach((room, users) -> responses.put(room, ofUsers.read(PREFIX, room, users)));
    return CompletableFuture.allOf(responses.values().toArray(CompletableFuture[]::new))
        .thenApply(
            _ -> {
              Map<RoomId, List<Long>> delivered = new HashMap<>();
              responses.forEach((room, response) -> delivered.put(room, response.join()));
              return delivered;
            });
  }

  @Override
  public CompletionStage<List<Long>> deliveredToDevices(
      RoomId room, UserId user, List<DeviceId> devices) {
    List<UserDevice> members =
        devices.stream().map(device -> new UserDevice(user, device)).toList();
    return ofDevices
        .read(devicePrefix(0), room, members)
        .thenCombine(
            ofDevices.read(devicePrefix(1), room, members),
            (newer, older) ->
                IntStream.range(0, members.size())
                    .mapToObj(i -> Math.max(newer.get(i), older.get(i)))
                    .toList());
  }

  /** Flushes the pending receipts. */
  @Override
  public void close() {
    flushTasks.forEach(task -> task.cancel(false));
    ofUsers.flush(PREFIX);
    ofDevices.flush(devicePrefix(0));
  }
}
