package io.kodama.client.file;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A file-backed map of pending records by ID, in insertion order. Additions are synced to disk.
 * Removals are not, because repeating an operation is idempotent. The file is compacted when most
 * of it is obsolete. Not thread-safe.
 */
final class PendingRecordFile implements AutoCloseable {

  private static final byte ADDED = 1;
  private static final byte REMOVED = 2;
  private static final int HEADER_BYTES = 17;

  /** Smaller files are not compacted. */
  private static final long MIN_COMPACTION_BYTES = 64 * 1024;

  /** The file is compacted when it exceeds its live data by this factor. */
  private static final int COMPACTION_FACTOR = 4;

  private final Map<UUID, byte[]> pending = new LinkedHashMap<>();
  private final RecordLog log;
  private long liveBytes;

  /**
   * @param magic the file's magic string of eight ASCII characters
   */
  PendingRecordFile(Path file, String magic) {
    this.log = new RecordLog(file, magic, this::replay);
  }

  private void replay(byte[] record) {
    ByteBuffer in = ByteBuffer.wrap(record);
    byte operation = in.get();
    UUID id = new UUID(in.getLong(), in.getLong());
    if (operation == ADDED) {
      pending.put(id, record);
      liveBytes += RecordLog.sizeOf(record);
    } else {
      removeFromIndex(id);
    }
  }

  private boolean removeFromIndex(UUID id) {
    byte[] record = pending.remove(id);
    if (record != null) {
      liveBytes -= RecordLog.sizeOf(record);
    }
    return record != null;
  }

  private static ByteBuffer header(byte operation, UUID id, int payloadBytes) {
    return ByteBuffer.allocate(HEADER_BYTES + payloadBytes)
        .put(operation)
        .putLong(id.getMostSignificantBits())
        .putLong(id.getLeastSignificantBits());
  }

  /** Decodes a record's payload. */
  interface Decoder<T> {
    T decode(UUID id, byte[] payload);
  }

  <T> List<T> readAll(Decoder<T> decoder) {
    return pending.entrySet().stream()
        .map(
            entry -> {
              byte[] record = entry.getValue();
              byte[] payload = new byte[record.length - HEADER_BYTES];
              System.arraycopy(record, HEADER_BYTES, payload, 0, payload.length);
              return decoder.decode(entry.getKey(), payload);
            })
        .toList();
  }

  void add(UUID id, byte[] payload) {
    byte[] record = header(ADDED, id, payload.length).put(payload).array();
    log.append(record, true);
    pending.put(id, record);
    liveBytes += RecordLog.sizeOf(record);
  }

  void remove(UUID id) {
    if (!removeFromIndex(id)) {
      return;
    }
    if (log.size() > Math.max(MIN_COMPACTION_BYTES, COMPACTION_FACTOR * liveBytes)) {
      log.rewrite(List.copyOf(pending.values()));
    } else {
      log.append(header(REMOVED, id, 0).array(), false);
    }
  }

  @Override
  public void close() {
    log.close();
  }
}
