package io.kodama.client.raw;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.random.RandomGenerator;

/**
 * Reads and writes WebSocket frames on streams (RFC 6455, 5.2). One thread may read while another
 * writes.
 */
public final class FrameStream {

  private static final int MAX_PAYLOAD = 64 * 1024 * 1024;
  private static final int RESERVED_BITS = 0x70;

  private FrameStream() {}

  /**
   * Reads and unmasks the next frame, of at most 64 MiB.
   *
   * @throws EOFException at the end of the stream
   */
  public static RawFrame read(InputStream stream) throws IOException {
    return read(stream, MAX_PAYLOAD);
  }

  /**
   * Reads the next frame. An oversized frame is rejected before allocation.
   *
   * @throws EOFException at the end of the stream
   * @throws IOException if the payload exceeds {@code maxPayload} bytes or the frame uses an
   *     extension
   */
  public static RawFrame read(InputStream stream, int maxPayload) throws IOException {
    DataInputStream in = new DataInputStream(stream);
    int first = in.readUnsignedByte();
    int second = in.readUnsignedByte();
    if ((first & RESERVED_BITS) != 0) {
      throw new IOException("frame uses an extension that was not negotiated");
    }
    long length = second & 0x7f;
    if (length == 126) {
      length = in.readUnsignedShort();
    } else if (length == 127) {
      length = in.readLong();
    }
    if (length < 0 || length > maxPayload) {
      throw new IOException("frame too large: " + length + " bytes");
    }
    boolean masked = (second & 0x80) != 0;
    byte[] mask = new byte[4];
    if (masked) {
      in.readFully(mask);
    }
    byte[] payload = new byte[(int) length];
    in.readFully(payload);
    if (masked) {
      applyMask(mask, payload);
    }
    return new RawFrame((first & 0x80) != 0, first & 0x0f, payload);
  }

  /** Writes an unmasked frame, as a server does, and flushes. */
  public static void write(OutputStream stream, RawFrame frame) throws IOException {
    DataOutputStream out = new DataOutputStream(stream);
    writeHeader(out, frame, 0);
    out.write(frame.payload());
    out.flush();
  }

  /** Writes a masked frame, as a client must, and flushes. */
  public static void writeMasked(OutputStream stream, RawFrame frame, RandomGenerator random)
      throws IOException {
    appendMasked(stream, frame, random);
    stream.flush();
  }

  /** Writes a masked frame without flushing, so that several frames can be sent together. */
  public static void appendMasked(OutputStream stream, RawFrame frame, RandomGenerator random)
      throws IOException {
    DataOutputStream out = new DataOutputStream(stream);
    byte[] mask = new byte[4];
    random.nextBytes(mask);
    byte[] payload = frame.payload().clone();
    applyMask(mask, payload);
    writeHeader(out, frame, 0x80);
    out.write(mask);
    out.write(payload);
  }

  private static void writeHeader(DataOutputStream out, RawFrame frame, int maskBit)
      throws IOException {
    int length = frame.payload().length;
    out.writeByte((frame.fin() ? 0x80 : 0) | frame.opcode());
    if (length < 126) {
      out.writeByte(maskBit | length);
    } else if (length < 65536) {
      out.writeByte(maskBit | 126);
      out.writeShort(length);
    } else {
      out.writeByte(maskBit | 127);
      out.writeLong(length);
    }
  }

  private static void applyMask(byte[] mask, byte[] payload) {
    for (int i = 0; i < payload.length; i++) {
      payload[i] ^= mask[i & 3];
    }
  }
}
