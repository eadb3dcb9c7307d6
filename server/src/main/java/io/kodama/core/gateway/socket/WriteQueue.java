package io.kodama.core.gateway.socket;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The frames pending for one client, bounded in bytes. Many queues may share the same array.
 * Confined to the connection's event loop.
 */
public final class WriteQueue {

  /** Size limit of one write, so that a large backlog is sent in pieces. */
  private static final int MAX_WRITE_BYTES = 32 * 1024;

  /** After a write of more frames than this, {@link #trim} replaces the array. */
  private static final int BURST_FRAMES = 16;

  private final int maxBytes;
  private Deque<byte[]> pending = new ArrayDeque<>(2);
  private int bytes;
  private boolean merging;
  private boolean hadBurst;

  public WriteQueue(int maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Allows several JSON objects to share one frame, separated by line feeds. */
  public void mergeFrames() {
    merging = true;
  }

  /**
   * Adds the text of a frame. An empty queue accepts any size.
   *
   * @return false if the queue is full because the client reads too slowly
   */
  public boolean offer(byte[] text) {
    if (!pending.isEmpty() && bytes + text.length > maxBytes) {
      return false;
    }
    pending.add(text);
    bytes += text.length;
    return true;
  }

  public boolean isEmpty() {
    return pending.isEmpty();
  }

  /** Returns the number of pending text bytes. */
  public int bytes() {
    return bytes;
  }

  /**
   * Removes the data for one write and returns it as WebSocket frames. The queue must not be empty.
   */
  public ByteBuf next(ByteBufAllocator allocator) {
    int count = 0;
    int textBytes = 0;
    for (byte[] text : pending) {
      if (count > 0 && textBytes + text.length > MAX_WRITE_BYTES) {
        break;
      }
      count++;
      textBytes += text.length;
    }
    bytes -= textBytes;
    hadBurst |= count > BURST_FRAMES;
    return merging ? merged(allocator, count, textBytes) : single(allocator, count, textBytes);
  }

  /** Removes the text of the next frame. The queue must not be empty. */
  byte[] nextText() {
    hadBurst |= pending.size() > BURST_FRAMES;
    byte[] text = pending.remove();
    bytes -= text.length;
    return text;
  }

  void measure(BufferMeter meter) {
    meter.addShared(pending, pending.size(), bytes);
  }

  /** Frees the capacity that a burst has left, such as the initial presence of all contacts. */
  void trim() {
    if (hadBurst && pending.isEmpty()) {
      pending = new ArrayDeque<>(2);
      hadBurst = false;
    }
  }

  public void clear() {
    pending = new ArrayDeque<>(2);
    bytes = 0;
  }

  private ByteBuf merged(ByteBufAllocator allocator, int count, int textBytes) {
    int payload = textBytes + count - 1;
    ByteBuf frame = allocator.ioBuffer(WebSocketFrames.MAX_HEADER_BYTES + payload);
    WebSocketFrames.writeTextHeader(frame, payload);
    for (int i = 0; i < count; i++) {
      if (i > 0) {
        frame.writeByte('\n');
      }
      frame.writeBytes(pending.remove());
    }
    return frame;
  }

  private ByteBuf single(ByteBufAllocator allocator, int count, int textBytes) {
    ByteBuf frames = allocator.ioBuffer(count * WebSocketFrames.MAX_HEADER_BYTES + textBytes);
    for (int i = 0; i < count; i++) {
      byte[] text = pending.remove();
      WebSocketFrames.writeTextHeader(frames, text.length);
      frames.writeBytes(text);
    }
    return frames;
  }
}
