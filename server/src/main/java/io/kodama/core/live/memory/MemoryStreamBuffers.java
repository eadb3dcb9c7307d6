package io.kodama.core.live.memory;

import io.kodama.core.live.StreamBuffers;
import io.kodama.platform.capacity.HeapShare;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * In-process stream buffers. When there are too many, the least recently used is evicted. When they
 * exceed their share of the heap, the longest is.
 */
public final class MemoryStreamBuffers implements StreamBuffers {

  /** Leaves room for the buffers of messages that were deleted while they were streamed. */
  private static final int CAPACITY = 2 * MAX_STREAMS;

  private final SequencedMap<StreamKey, Buffer> buffers = new LinkedHashMap<>(16, 0.75f, true);

  private final long maxChars;
  private long chars;

  public MemoryStreamBuffers() {
    this(HeapShare.STREAM_BUFFERS.bytes() / Character.BYTES);
  }

  MemoryStreamBuffers(long maxChars) {
    this.maxChars = maxChars;
  }

  private static final class Buffer {
    final StringBuilder text = new StringBuilder();
    int bytes;
    Instant appendedAt = Instant.EPOCH;
    boolean sealed;

    Snapshot snapshot(int maxLength) {
      String tail = text.substring(Math.max(0, text.length() - maxLength));
      return new Snapshot(text.length(), bytes, tail, appendedAt, sealed, false);
    }
  }

  @Override
  public synchronized Optional<Snapshot> read(StreamKey key, int maxLength) {
    return Optional.ofNullable(buffers.get(key)).map(buffer -> buffer.snapshot(maxLength));
  }

  @Override
  public synchronized boolean compareAndAppend(
      StreamKey key, int expectedLength, String text, int bytes, Instant now) {
    Buffer buffer =
        expectedLength == 0 ? buffers.computeIfAbsent(key, _ -> new Buffer()) : buffers.get(key);
    if (buffer == null || buffer.sealed || buffer.text.length() != expectedLength) {
      return false;
    }
    buffer.text.append(text);
    chars += text.length();
    buffer.bytes = bytes;
    buffer.appendedAt = now;
    if (buffers.size() > CAPACITY) {
      remove(buffers.firstEntry().getKey());
    }
    while (chars > maxChars) {
      remove(
          Collections.max(
                  buffers.entrySet(), Comparator.comparingInt(one -> one.getValue().text.length()))
              .getKey());
    }
    return true;
  }

  @Override
  public synchronized Optional<Snapshot> seal(StreamKey key) {
    Buffer buffer = buffers.get(key);
    if (buffer != null) {
      buffer.sealed = true;
    }
    return read(key, Integer.MAX_VALUE);
  }

  @Override
  public synchronized List<StreamKey> listLocal() {
    return List.copyOf(buffers.keySet());
  }

  @Override
  public synchronized void remove(StreamKey key) {
    Buffer removed = buffers.remove(key);
    chars -= removed == null ? 0 : removed.text.length();
  }
}
