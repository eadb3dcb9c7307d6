package io.kodama.platform.media;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Removes the GPS location from TIFF data, including Exif. The location is a separate directory
 * (IFD) that an entry in one of the first directories points to. That entry is removed and the GPS
 * directory is zeroed. For any input, it terminates and writes only within the buffer.
 */
final class TiffGpsStripper {

  private static final int GPS_TAG = 0x8825;
  private static final int ENTRY_BYTES = 12;
  private static final int MAX_DIRECTORIES = 16;
  private static final int MAX_ENTRIES = 1_000;

  /** The size in bytes of each value type, starting at type 1. */
  private static final int[] VALUE_BYTES = {1, 1, 2, 4, 8, 1, 1, 2, 4, 8, 4, 8};

  private final ByteBuffer tiff;
  private final ScrubBudget budget;

  private TiffGpsStripper(ByteBuffer tiff, ScrubBudget budget) {
    this.tiff = tiff;
    this.budget = budget;
  }

  /**
   * @param from the offset at which TIFF data may start
   * @return true if a location was removed
   */
  static boolean strip(ByteBuffer bytes, int from, ScrubBudget budget) {
    if (from + 8 > bytes.limit()) {
      return false;
    }
    ByteBuffer tiff = bytes.slice(from, bytes.limit() - from);
    int order = tiff.getShort(0);
    if (order == 0x4949) {
      tiff.order(ByteOrder.LITTLE_ENDIAN);
    } else if (order != 0x4D4D) {
      return false;
    }
    return tiff.getShort(2) == 42 && new TiffGpsStripper(tiff, budget).stripAll();
  }

  private boolean stripAll() {
    boolean found = false;
    long directory = unsigned(4);
    for (int i = 0; i < MAX_DIRECTORIES && isWithin(directory, 2) && directory > 0; i++) {
      int at = (int) directory;
      int entries = tiff.getShort(at) & 0xFFFF;
      if (entries > MAX_ENTRIES
          || !isWithin(directory, 2 + entries * ENTRY_BYTES + 4L)
          || !budget.spend(entries)) {
        return found;
      }
      for (int entry = entries - 1; entry >= 0; entry--) {
        int entryOffset = at + 2 + entry * ENTRY_BYTES;
        if ((tiff.getShort(entryOffset) & 0xFFFF) == GPS_TAG
            && budget.spend((long) entries * ENTRY_BYTES)) {
          clearDirectory(unsigned(entryOffset + 8));
          removeEntry(at, entry, entries--);
          found = true;
        }
      }
      directory = unsigned(at + 2 + entries * ENTRY_BYTES);
    }
    return found;
  }

  /** Removes a directory entry by shifting the following entries up. */
  private void removeEntry(int directory, int entry, int entries) {
    int from = directory + 2 + entry * ENTRY_BYTES;
    int end = directory + 2 + entries * ENTRY_BYTES + 4;
    for (int i = from; i < end; i++) {
      tiff.put(i, i + ENTRY_BYTES < end ? tiff.get(i + ENTRY_BYTES) : 0);
    }
    tiff.putShort(directory, (short) (entries - 1));
  }

  private void clearDirectory(long directory) {
    if (!isWithin(directory, 2)) {
      return;
    }
    int at = (int) directory;
    int entries = tiff.getShort(at) & 0xFFFF;
    if (entries > MAX_ENTRIES
        || !isWithin(directory, 2 + entries * (long) ENTRY_BYTES)
        || !budget.spend((long) entries * ENTRY_BYTES)) {
      return;
    }
    for (int entry = 0; entry < entries; entry++) {
      int entryOffset = at + 2 + entry * ENTRY_BYTES;
      int type = tiff.getShort(entryOffset + 2) & 0xFFFF;
      long size = unsigned(entryOffset + 4) * (type < 1 || type > 12 ? 1 : VALUE_BYTES[type - 1]);
      if (size > 4 && isWithin(unsigned(entryOffset + 8), size) && budget.spend(size)) {
        zero((int) unsigned(entryOffset + 8), (int) size);
      }
    }
    zero(at, 2 + entries * ENTRY_BYTES);
  }

  private void zero(int from, int length) {
    for (int i = from; i < from + length; i++) {
      tiff.put(i, (byte) 0);
    }
  }

  private long unsigned(int at) {
    return tiff.getInt(at) & 0xFFFFFFFFL;
  }

  private boolean isWithin(long from, long length) {
    return from >= 0 && length >= 0 && from + length <= tiff.limit();
  }
}
