package io.kodama.feature.notifications.push.rabbit;

import io.kodama.feature.notifications.store.NoticeStore.Due;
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
final class NoticeCodec {

  private static final byte VERSION = 1;

  private NoticeCodec() {}

  /**
   * @param notices at least one, all with the same lease
   */
  static byte[] encode(List<Due> notices) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(16 + 48 * notices.size());
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(VERSION);
      out.writeLong(notices.getFirst().until().toEpochMilli());
      out.writeShort(notices.size());
      for (Due notice : notices) {
        out.writeLong(notice.roomId().value());
        out.writeLong(notice.userId().value());
        out.writeUTF(notice.deviceId().value());
      }
    } catch (IOException e) {
      throw new UncheckedIOException("written into memory", e);
    }
    return bytes.toByteArray();
  }

  /**
   * @throws IOException if the bytes are not a valid batch
   */
  static List<Due> decode(PushKind kind, byte[] bytes) throws IOException {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      if (in.readByte() != VERSION) {
        throw new IOException("of another version");
      }
      Instant until = Instant.ofEpochMilli(in.readLong());
      int count = in.readUnsignedShort();
      List<Due> notices = new ArrayList<>(count);
      for (int i = 0; i < count; i++) {
        notices.add(
            new Due(
                new RoomId(in.readLong()),
                new UserId(in.readLong()),
                new DeviceId(in.readUTF()),
                kind,
                until));
      }
      return notices;
    } catch (IllegalArgumentException e) {
      throw new IOException("damaged", e);
    }
  }
}
