package io.kodama.client.file;

import io.kodama.client.Cursors;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * A file-backed cursor store. Each update is written but not synced, so some messages may be
 * delivered again after a machine crash. The file is compacted when most of it is obsolete.
 * Thread-safe.
 */
public final class FileCursors implements Cursors {

  private static final String KIND = "KDMCUR1\n";

  /** Smaller files are not compacted. */
  private static final long SMALL = 256 * 1024;

  /** The file is compacted when it exceeds its live data by this factor. */
  private static final int WASTE = 4;

  /** Marks a cursor without a revision, as written by release 1. */
  private static final long UNKNOWN = -1;

  private record Place(long seq, long rev) {}

  private final Map<String, Place> cursors = new HashMap<>();

  /** Revisions of rooms that have no {@code seq} yet. */
  private final Map<String, Long> early = new HashMap<>();

  private final RecordLog log;
  private long neededBytes;

  private FileCursors(Path file) {
    this.log = new RecordLog(file, KIND, this::replay);
  }

  /**
   * Opens or creates the cursor store of one user's device.
   *
   * @throws IllegalStateException if the file is already open or has a different format
   * @throws UncheckedIOException if the file cannot be read or created
   */
  public static FileCursors open(Path file) {
    return new FileCursors(file);
  }

  private void replay(byte[] record) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(record))) {
      String roomId = in.readUTF();
      long seq = in.readLong();
      moved(roomId, new Place(seq, in.available() > 0 ? in.readLong() : rev(roomId)), record);
    } catch (IOException e) {
      throw new UncheckedIOException("a record is whole but makes no sense", e);
    }
  }

  private void moved(String roomId, Place place, byte[] record) {
    if (cursors.put(roomId, place) == null) {
      neededBytes += RecordLog.sizeOf(record);
    }
  }

  private long rev(String roomId) {
    Place place = cursors.get(roomId);
    return place == null ? UNKNOWN : place.rev;
  }

  @Override
  public synchronized Map<String, Long> load() {
    Map<String, Long> seqs = new HashMap<>();
    cursors.forEach((roomId, place) -> seqs.put(roomId, place.seq));
    return seqs;
  }

  @Override
  public synchronized Map<String, Long> loadRevs() {
    Map<String, Long> revs = new HashMap<>();
    cursors.forEach(
        (roomId, place) -> {
          if (place.rev != UNKNOWN) {
            revs.put(roomId, place.rev);
          }
        });
    return revs;
  }

  @Override
  public synchronized void put(String roomId, long seq) {
    Long rev = early.remove(roomId);
    put(roomId, new Place(seq, rev == null ? rev(roomId) : rev));
  }

  @Override
  public synchronized void putRev(String roomId, long rev) {
    Place place = cursors.get(roomId);
    if (place == null) {
      early.put(roomId, rev);
    } else {
      put(roomId, new Place(place.seq, rev));
    }
  }

  private void put(String roomId, Place place) {
    byte[] record = record(roomId, place);
    log.append(record, false);
    moved(roomId, place, record);
    if (log.size() > Math.max(SMALL, WASTE * neededBytes)) {
      log.rewrite(cursors.entrySet().stream().map(e -> record(e.getKey(), e.getValue())).toList());
    }
  }

  private static byte[] record(String roomId, Place place) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(48);
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeUTF(roomId);
      out.writeLong(place.seq);
      if (place.rev != UNKNOWN) {
        out.writeLong(place.rev);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("a room id that cannot be written down", e);
    }
    return bytes.toByteArray();
  }

  @Override
  public synchronized void close() {
    log.close();
  }
}
