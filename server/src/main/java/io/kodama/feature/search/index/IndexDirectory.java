package io.kodama.feature.search.index;

import java.io.IOException;
import java.util.List;

/**
 * The storage of this server's search indexes: the active generation and, during a rebuild, the
 * generation that will replace it. Not thread-safe; calls block.
 */
public interface IndexDirectory {

  /**
   * Returns the existing generations, oldest first. Generations in the format of an earlier release
   * have negative numbers: they can be read and written, but some queries miss their older
   * messages.
   */
  List<Long> listGenerations() throws IOException;

  /**
   * Opens a generation, creating it if necessary.
   *
   * @throws DamagedIndexException if a file is missing or corrupt
   * @throws IOException if the directory is unusable or in use by another process
   */
  SearchIndex open(long generation) throws IOException;

  /** Deletes a generation, which must be closed. */
  void delete(long generation) throws IOException;
}
