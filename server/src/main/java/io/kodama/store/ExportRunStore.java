package io.kodama.store;

import io.kodama.store.ImportStore.State;
import java.time.Instant;
import java.util.Optional;

/** The state of server-wide exports, shared by all API servers and kept for a week. */
public interface ExportRunStore {

  /**
   * @param format the lowercase name of the export format
   * @param claimed whether a download has started
   * @param rooms rooms written so far
   * @param allRooms rooms to write; 0 before the download starts
   * @param messages messages written so far
   */
  record ExportRun(
      long id,
      String format,
      State state,
      boolean claimed,
      int rooms,
      int allRooms,
      long messages,
      Instant updatedAt) {}

  /** Inserts or replaces an export. */
  void save(ExportRun run);

  Optional<ExportRun> find(long id);

  /**
   * Atomically claims the only download of an export.
   *
   * @return false if the export is unknown or already claimed
   */
  boolean claim(long id, Instant now);
}
