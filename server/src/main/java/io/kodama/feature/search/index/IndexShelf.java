package io.kodama.feature.search.index;

import java.io.IOException;
import java.util.List;

/**
 * Where the indexes of this server stand: the one that answers, and at times a new edition that is
 * made to take its place. One thread; blocks.
 */
public interface IndexShelf {

  /**
   * Returns the existing editions, oldest first. Editions in the format of an earlier release have
   * negative numbers: they can be read and written, but some queries miss their older messages.
   */
  List<Long> editions() throws IOException;

  /**
   * Opens an edition, or begins it.
   *
   * @throws IOException when the folder cannot be used, or another process uses it
   */
  SearchIndex open(long edition) throws IOException;

  /** Removes an edition that is closed. */
  void remove(long edition) throws IOException;
}
