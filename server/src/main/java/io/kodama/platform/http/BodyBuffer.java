package io.kodama.platform.http;

import io.netty.buffer.Unpooled;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.zip.Deflater;

/**
 * Collects a response body in pooled segments, so that only its final form is allocated. {@link
 * #close} has no effect; call {@link #release}. Not thread-safe.
 */
public final class BodyBuffer extends OutputStream {

  private static final int SEGMENT_BYTES = 16 * 1024;

  /** Keeps up to 512 KiB. Further segments are used once. */
  private static final Queue<byte[]> IDLE = new ArrayBlockingQueue<>(32);

  /** Receives the first bytes of an array. */
  interface SegmentConsumer {
    void accept(byte[] segment, int length);
  }

  private final List<byte[]> segments = new ArrayList<>(4);
  private int size;

  /** Prepares a finished body for sending, without the copy of {@link Buffer#buffer(byte[])}. */
  public static Buffer wrap(byte[] body) {
    return BufferInternal.buffer(Unpooled.wrappedBuffer(body));
  }

  public int size() {
    return size;
  }

  @Override
  public void write(int value) {
    writableSegment()[size % SEGMENT_BYTES] = (byte) value;
    size = Math.incrementExact(size);
  }

  @Override
  public void write(byte[] bytes) {
    write(bytes, 0, bytes.length);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    Objects.checkFromIndexSize(offset, length, bytes.length);
    for (int written = 0; written < length; ) {
      int count = Math.min(length - written, freeBytes());
      System.arraycopy(bytes, offset + written, writableSegment(), size % SEGMENT_BYTES, count);
      written += count;
      size = Math.addExact(size, count);
    }
  }

  /** Appends all output that a deflater has for its current input. */
  void drain(Deflater deflater, int flushMode) {
    boolean isFull;
    do {
      int free = freeBytes();
      int count = deflater.deflate(writableSegment(), size % SEGMENT_BYTES, free, flushMode);
      size += count;
      isFull = count == free;
    } while (isFull || !deflater.needsInput());
  }

  /** Passes on the first bytes, in order. */
  void forEachSegment(int length, SegmentConsumer consumer) {
    for (int at = 0; at < length; at += SEGMENT_BYTES) {
      consumer.accept(segments.get(at / SEGMENT_BYTES), Math.min(SEGMENT_BYTES, length - at));
    }
  }

  public byte[] toByteArray() {
    return copyOfRange(0, size);
  }

  byte[] copyOfRange(int from, int to) {
    byte[] copy = new byte[to - from];
    for (int at = from; at < to; ) {
      int count = Math.min(to - at, SEGMENT_BYTES - at % SEGMENT_BYTES);
      System.arraycopy(
          segments.get(at / SEGMENT_BYTES), at % SEGMENT_BYTES, copy, at - from, count);
      at += count;
    }
    return copy;
  }

  /** Empties the buffer and returns its segments to the pool. */
  public void release() {
    segments.forEach(IDLE::offer);
    segments.clear();
    size = 0;
  }

  private int freeBytes() {
    return SEGMENT_BYTES - size % SEGMENT_BYTES;
  }

  private byte[] writableSegment() {
    if (size / SEGMENT_BYTES == segments.size()) {
      byte[] pooled = IDLE.poll();
      segments.add(pooled == null ? new byte[SEGMENT_BYTES] : pooled);
    }
    return segments.getLast();
  }
}
