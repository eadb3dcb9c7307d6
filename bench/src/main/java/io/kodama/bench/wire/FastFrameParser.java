package io.kodama.bench.wire;

import io.kodama.client.frame.FrameCodec;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Parses server frames.
 *
 * <p>The high-volume {@code ack} and {@code message} frames are matched by prefix and only partly
 * parsed. Everything else, including those frames with a different field order, goes through the
 * client's codec. Confined to one event loop.
 */
final class FastFrameParser {

  private static final byte[] ACK = ascii("{\"type\":\"ack\",\"client_id\":\"");
  private static final byte[] MESSAGE = ascii("{\"type\":\"message\",\"room_id\":\"");
  private static final byte[] SEQ = ascii("\",\"seq\":");
  private static final byte[] CLIENT_ID = ascii("\"client_id\":\"");

  private final ClientIdCodec ids;
  private final FrameCodec codec;
  private byte[] scratch = new byte[16 * 1024];

  FastFrameParser(ClientIdCodec ids, FrameCodec codec) {
    this.ids = ids;
    this.codec = codec;
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  /** Returns a shared payload buffer, which holds one payload at a time. */
  byte[] scratch(int bytes) {
    if (scratch.length < bytes) {
      scratch = new byte[Integer.highestOneBit(bytes) * 2];
    }
    return scratch;
  }

  /** Parses the newline-delimited JSON objects of one text frame. */
  void parse(byte[] text, int length, FrameListener listener) {
    int from = 0;
    while (from < length) {
      int to = from;
      while (to < length && text[to] != '\n') {
        to++;
      }
      if (!listener.onRawFrame(text, from, to)
          && !tryParseAck(text, from, to, listener)
          && !tryParseMessage(text, from, to, listener)) {
        codec.parse(Arrays.copyOfRange(text, from, to), listener::onFrame);
      }
      from = to + 1;
    }
  }

  private boolean tryParseAck(byte[] text, int from, int to, FrameListener listener) {
    int id = from + ACK.length;
    if (!startsWith(text, from, to, ACK) || id + ClientIdCodec.LENGTH >= to) {
      return false;
    }
    listener.onAck(ids.parse(text, id));
    return true;
  }

  private boolean tryParseMessage(byte[] text, int from, int to, FrameListener listener) {
    if (!startsWith(text, from, to, MESSAGE)) {
      return false;
    }
    int room = from + MESSAGE.length;
    int roomEnd = indexOf(text, room, to, (byte) '"');
    if (roomEnd < 0 || !startsWith(text, roomEnd, to, SEQ)) {
      return false;
    }
    long seq = 0;
    int at = roomEnd + SEQ.length;
    while (at < to && text[at] >= '0' && text[at] <= '9') {
      seq = seq * 10 + text[at++] - '0';
    }
    // In this frame layout, client_id precedes the content, which is the only free text.
    while (at < to && (text[at] != '"' || !startsWith(text, at, to, CLIENT_ID))) {
      at++;
    }
    int id = at + CLIENT_ID.length;
    if (id + ClientIdCodec.LENGTH >= to) {
      return false;
    }
    listener.onMessage(text, room, roomEnd, seq, ids.parse(text, id));
    return true;
  }

  private static int indexOf(byte[] text, int from, int to, byte target) {
    for (int i = from; i < to; i++) {
      if (text[i] == target) {
        return i;
      }
    }
    return -1;
  }

  private static boolean startsWith(byte[] text, int from, int to, byte[] start) {
    return to - from >= start.length
        && Arrays.equals(text, from, from + start.length, start, 0, start.length);
  }
}
