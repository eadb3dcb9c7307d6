package io.kodama.feature.importexport;

import io.kodama.feature.importexport.ImportRunStore.State;
import io.kodama.feature.importexport.imports.UserMapping;
import io.kodama.feature.users.csv.ImportEncoding;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.version.GatedFeature;
import io.kodama.platform.version.Release;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Imports data from other chat systems and exports rooms. */
public interface ImportExportService {

  GatedFeature USER_MAPPING =
      new GatedFeature(
          "import_user_mapping",
          Release.CURRENT,
          "Matching imported users to accounts in the web app or the API",
          "It ignores the mapping, and creates a second account for each of these users.");

  /**
   * Stores an uploaded export and starts importing it.
   *
   * @param declaredBytes the declared size of the file, or -1
   * @param name the file name
   * @param dryRun whether this is a dry run that changes nothing
   * @param zone the time zone of timestamps that specify none
   * @param encoding the encoding of a text file without a byte order mark; null for UTF-8
   * @return the import id, for {@link #findImport}
   * @throws NoSpaceException if the file does not fit on the disk
   * @throws IOException if the file cannot be stored
   */
  long startImport(
      InputStream file,
      long declaredBytes,
      String name,
      boolean dryRun,
      ZoneId zone,
      @Nullable ImportEncoding encoding,
      UserMapping mapping)
      throws IOException;

  /** The disk of the temporary directory is too full for an upload. */
  final class NoSpaceException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  Optional<ImportRunStore.ImportRun> findImport(long id);

  /** Stores the accounts of a {@link UserMapping}. Returns false if the import does not exist. */
  boolean saveMapping(long id, Map<String, String> accounts);

  Optional<Map<String, String>> findMapping(long id);

  /** The export formats. */
  enum ExportFormat {
    KODAMA,
    MATTERMOST,
    HTML
  }

  /** Writes rooms to a ZIP archive. */
  void exportRooms(OutputStream out, ExportFormat format, UserId viewer, List<RoomId> rooms)
      throws IOException;

  /**
   * The state of a full export.
   *
   * @param kind the format
   * @param downloadable whether its single download is still available
   * @param rooms the number of rooms written
   * @param all the total number of rooms; 0 before the export starts
   * @param messages the number of messages written
   */
  record Export(
      ExportFormat kind, State state, boolean downloadable, int rooms, int all, long messages) {}

  /**
   * Creates an export of all rooms, including private ones.
   *
   * @return the export id, for {@link #findExport}
   */
  long createExport(ExportFormat format);

  Optional<Export> findExport(long id);

  /** Atomically claims the only download of an export. Returns false if it is already claimed. */
  boolean claimExport(long id);

  /** Streams a claimed export as a ZIP archive. */
  void writeExport(OutputStream out, long id, Export export) throws IOException;
}
