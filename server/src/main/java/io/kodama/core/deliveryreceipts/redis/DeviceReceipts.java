package io.kodama.core.deliveryreceipts.redis;

import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The receipts of one user's devices, with the hour of each. Not thread-safe. */
final class DeviceReceipts {

  /** Bounds the stored value to about 200 KB. The oldest receipts are dropped. */
  private static final int MAX_RECEIPTS = 10_000;

  private record Receipt(DeviceId device, long room, long seq, int hour) {

    Receipt newest(Receipt other) {
      return other.seq > seq ? other : this;
    }
  }

  private final Map<DeviceId, Map<Long, Receipt>> devices = new HashMap<>(2);

  /** Returns whether it is the first receipt of that device and room. */
  boolean add(DeviceId device, RoomId room, long seq, Instant now) {
    return add(new Receipt(device, room.value(), seq, hourOf(now)));
  }

  private boolean add(Receipt receipt) {
    Map<Long, Receipt> rooms = devices.computeIfAbsent(receipt.device(), _ -> new HashMap<>(4));
    int before = rooms.size();
    rooms.merge(receipt.room(), receipt, Receipt::newest);
    return rooms.size() > before;
  }

  void addAll(DeviceReceipts other) {
    other.all().forEach(this::add);
  }

  /** Adds the result of {@link #pack}. Null is an empty value. */
  void addPacked(byte @Nullable [] packed) {
    ByteBuffer in = ByteBuffer.wrap(packed == null ? new byte[0] : packed);
    while (in.hasRemaining()) {
      byte[] name = new byte[in.getShort()];
      in.get(name);
      DeviceId device = new DeviceId(new String(name, StandardCharsets.UTF_8));
      for (int rooms = in.getInt(); rooms > 0; rooms--) {
        add(new Receipt(device, in.getLong(), in.getLong(), in.getInt()));
      }
    }
  }

  /** Returns 0 if the device has no receipt. */
  long seqOf(DeviceId device, RoomId room) {
    Receipt receipt = devices.getOrDefault(device, Map.of()).get(room.value());
    return receipt == null ? 0 : receipt.seq();
  }

  int size() {
    return devices.values().stream().mapToInt(Map::size).sum();
  }

  /** Packs the receipts that have not expired, by device. */
  byte[] pack(Instant now) {
    int oldestHour = hourOf(now.minus(DeliveryReceipts.DEVICE_RETENTION));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    all()
        .filter(receipt -> receipt.hour() >= oldestHour)
        .sorted(Comparator.comparingInt(Receipt::hour).reversed())
        .limit(MAX_RECEIPTS)
        .collect(Collectors.groupingBy(Receipt::device))
        .forEach((device, receipts) -> out.writeBytes(pack(device, receipts)));
    return out.toByteArray();
  }

  private static byte[] pack(DeviceId device, List<Receipt> receipts) {
    byte[] name = device.value().getBytes(StandardCharsets.UTF_8);
    int receiptBytes = 2 * Long.BYTES + Integer.BYTES;
    ByteBuffer out =
        ByteBuffer.allocate(
            Short.BYTES + name.length + Integer.BYTES + receipts.size() * receiptBytes);
    out.putShort((short) name.length).put(name).putInt(receipts.size());
    receipts.forEach(one -> out.putLong(one.room()).putLong(one.seq()).putInt(one.hour()));
    return out.array();
  }

  private Stream<Receipt> all() {
    return devices.values().stream().flatMap(rooms -> rooms.values().stream());
  }

  private static int hourOf(Instant time) {
    return (int) Duration.between(Instant.EPOCH, time).toHours();
  }
}
