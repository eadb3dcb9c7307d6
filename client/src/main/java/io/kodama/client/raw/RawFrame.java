package io.kodama.client.raw;

import java.nio.charset.StandardCharsets;

/**
 * An unmasked RFC 6455 frame.
 *
 * @param opcode 0 continuation, 1 text, 2 binary, 8 close, 9 ping, 10 pong
 */
@SuppressWarnings(
    "ArrayRecordComponent") // never compared, and copying each frame would be wasteful
public record RawFrame(boolean fin, int opcode, byte[] payload) {

  public static final int CONTINUATION = 0;
  public static final int TEXT = 1;
  public static final int BINARY = 2;
  public static final int CLOSE = 8;
  public static final int PING = 9;
  public static final int PONG = 10;

  public static RawFrame text(String text) {
    return new RawFrame(true, TEXT, text.getBytes(StandardCharsets.UTF_8));
  }

  public static RawFrame close(int code, String reason) {
    byte[] reasonBytes = reason.getBytes(StandardCharsets.UTF_8);
    byte[] payload = new byte[2 + reasonBytes.length];
    payload[0] = (byte) (code >> 8);
    payload[1] = (byte) code;
    System.arraycopy(reasonBytes, 0, payload, 2, reasonBytes.length);
    return new RawFrame(true, CLOSE, payload);
  }

  public String text() {
    return new String(payload, StandardCharsets.UTF_8);
  }

  /** Returns the reason of a close frame, or an empty string if it has none. */
  public String closeReason() {
    return payload.length <= 2
        ? ""
        : new String(payload, 2, payload.length - 2, StandardCharsets.UTF_8);
  }

  /** Returns the code of a close frame, or 1005 if it has none. */
  public int closeCode() {
    return payload.length < 2 ? 1005 : ((payload[0] & 0xff) << 8) | (payload[1] & 0xff);
  }
}
