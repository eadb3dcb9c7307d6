package io.kodama.feature.importexport;

import io.kodama.feature.importexport.imports.ImportStore;
import io.kodama.feature.importexport.imports.ImportStore.State;
import io.kodama.model.RoomId;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** Moving in from other chats, and taking along what was said here. */
public interface Moves {

  /**
   * Takes in an export, and begins to bring what is in it.
   *
   * @param declaredBytes the announced size of the file, or -1
   * @param name as the file is called
   * @param isTrial whether everything is to stay as it is
   * @param zone of times in it that have none
   * @return by which {@link #found} tells how far it is
   * @throws NoSpaceException if the file does not fit on the disk
   * @throws IOException when the file cannot be kept for the moment
   */
  long begin(InputStream file, long declaredBytes, String name, boolean isTrial, ZoneId zone)
      throws IOException;

  /** The disk of the temporary directory is too full for an upload. */
  final class NoSpaceException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  Optional<ImportStore.Run> found(long id);

  /** How rooms can be written, as people ask for it. */
  enum Kind {
    KODAMA,
    MATTERMOST,
    HTML
  }

  /** Writes rooms into a zip. */
  void write(OutputStream out, Kind kind, List<RoomId> rooms) throws IOException;

  /**
   * All rooms, as they leave.
   *
   * @param kind how they are written
   * @param wanted whether nobody has fetched them yet, which can be done once
   * @param rooms that are written
   * @param all rooms there are; 0 before it begins
   * @param messages that are written
   */
  record Export(Kind kind, State state, boolean wanted, int rooms, int all, long messages) {}

  /**
   * Gets ready to write all rooms, also those whose members alone can read them.
   *
   * @return by which {@link #export} tells how far it is
   */
  long prepare(Kind kind);

  Optional<Export> export(long id);

  /** Atomically claims the only download of an export. Returns false if it is already claimed. */
  boolean claim(long id);

  /** Writes a claimed export into a zip while it is read. */
  void writeAll(OutputStream out, long id, Export export) throws IOException;
}
