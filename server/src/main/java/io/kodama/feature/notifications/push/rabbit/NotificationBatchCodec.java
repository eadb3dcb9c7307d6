package io.kodama.feature.notifications.push.rabbit;

import io.kodama.feature.notifications.store.PendingNotificationStore.Lease;
import io.kodama.model.DeviceId;
import io.kodama.model.PushKind;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes a batch of notifications: a version, the lease expiry in milliseconds, the count, then
 * the room, user and device of each. Big-endian.
 */
final class NotificationBatchCodec {

  private static final byte VERSION = 1;

  private NotificationBatchCodec() {}

  /**
   * @param notifications at least one, all with the same lease
   */
  static byte[] encode(List<Lease> notifications) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(16 + 48 * notifications.size());
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(VERSION);
      out.writeLong(notifications.getFirst().until().toEpochMilli());
      out.writeShort(notifications.size());
      for (Lease notification : notifications) {
        out.writeLong(notification.roomId().value());
        out.writeLong(notification.userId().value());
        out.writeUTF(notification.deviceId().value());
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to write to an in-memory buffer", e);
    }
    return bytes.toByteArray();
  }

  /**
   * @throws IOException if the bytes are not a valid batch
   */
  static List<Lease> decode(PushKind kind, byte[] bytes) throws IOException {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      if (in.readByte() != VERSION) {
        throw new IOException("Unsupported batch format version");
      }
      Instant until = Instant.ofEpochMilli(in.readLong());
      int count = in.readUnsignedShort();
      List<Lease> notifications = new ArrayList<>(count);
      for (int i = 0; i < count; i++) {
        notifications.add(
            new Lease(
                new RoomId(in.readLong()),
                new UserId(in.readLong()),
                new DeviceId(in.readUTF()),
                kind,
                until));
      }
      return notifications;
    } catch (IllegalArgumentException e) {
      throw new IOException("damaged", e);
    }
  }
}
