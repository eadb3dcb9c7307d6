package io.kodama.platform.media;

/**
 * Keeps the work of removing locations linear in the size of a file. Metadata structures point at
 * each other, so a small file can refer to the same bytes millions of times. A file from a camera
 * uses a tiny part of the budget. Not thread-safe.
 */
final class ScrubBudget {

  private long left;

  ScrubBudget(long fileSize) {
    left = (1 << 20) + 4 * fileSize;
  }

  /**
   * Takes the cost of reading or writing this many bytes; false if the budget does not cover it.
   */
  boolean spend(long bytes) {
    if (bytes > left) {
      return false;
    }
    left -= bytes;
    return true;
  }
}
