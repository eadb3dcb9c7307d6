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
final class KeptRecords implements AutoCloseable {

  private static final byte ADDED = 1;
  private static final byte REMOVED = 2;
  private static final int HEAD_BYTES = 17;

  /** Smaller files are not compacted. */
  private static final long SMALL = 64 * 1024;

  /** The file is compacted when it exceeds its live data by this factor. */
  private static final int WASTE = 4;

  private final Map<UUID, byte[]> waiting = new LinkedHashMap<>();
  private final RecordLog log;
  private long neededBytes;

  /**
   * @param kind the file's magic string of eight ASCII characters
   */
  KeptRecords(Path file, String kind) {
    this.log = new RecordLog(file, kind, this::replay);
  }

  private void replay(byte[] record) {
    ByteBuffer in = ByteBuffer.wrap(record);
    byte what = in.get();
    UUID id = new UUID(in.getLong(), in.getLong());
    if (what == ADDED) {
      waiting.put(id, record);
      neededBytes += RecordLog.sizeOf(record);
    } else {
      forget(id);
    }
  }

  private boolean forget(UUID id) {
    byte[] record = waiting.remove(id);
    if (record != null) {
      neededBytes -= RecordLog.sizeOf(record);
    }
    return record != null;
  }

  private static ByteBuffer head(byte what, UUID id, int more) {
    return ByteBuffer.allocate(HEAD_BYTES + more)
        .put(what)
        .putLong(id.getMostSignificantBits())
        .putLong(id.getLeastSignificantBits());
  }

  /** Decodes a record's payload. */
  interface Reading<T> {
    T read(UUID id, byte[] text);
  }

  <T> List<T> all(Reading<T> reading) {
    return waiting.entrySet().stream()
        .map(
            entry -> {
              byte[] record = entry.getValue();
              byte[] text = new byte[record.length - HEAD_BYTES];
              System.arraycopy(record, HEAD_BYTES, text, 0, text.length);
              return reading.read(entry.getKey(), text);
            })
        .toList();
  }

  void add(UUID id, byte[] text) {
    byte[] record = head(ADDED, id, text.length).put(text).array();
    log.append(record, true);
    waiting.put(id, record);
    neededBytes += RecordLog.sizeOf(record);
  }

  void remove(UUID id) {
    if (!forget(id)) {
      return;
    }
    if (log.size() > Math.max(SMALL, WASTE * neededBytes)) {
      log.rewrite(List.copyOf(waiting.values()));
    } else {
      log.append(head(REMOVED, id, 0).array(), false);
    }
  }

  @Override
  public void close() {
    log.close();
  }
}
