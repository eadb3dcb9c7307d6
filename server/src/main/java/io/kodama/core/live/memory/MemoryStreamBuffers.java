package io.kodama.core.live.memory;

import io.kodama.core.live.StreamBuffers;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** In-process stream buffers. When there are too many, the least recently used is evicted. */
public final class MemoryStreamBuffers implements StreamBuffers {

  /** Leaves room for the buffers of messages that were deleted while they were streamed. */
  private static final int CAPACITY = 2 * MAX_STREAMS;

  private final SequencedMap<StreamKey, Buffer> buffers = new LinkedHashMap<>(16, 0.75f, true);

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
    buffer.bytes = bytes;
    buffer.appendedAt = now;
    if (buffers.size() > CAPACITY) {
      buffers.pollFirstEntry();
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
    buffers.remove(key);
  }
}
