package io.kodama.feature.importexport;

import io.kodama.feature.importexport.ImportRunStore.ImportRun;
import io.kodama.feature.importexport.ImportRunStore.State;
import io.kodama.feature.importexport.imports.UserMapping;
import io.kodama.feature.users.csv.ImportEncoding;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A stub that imports nothing. {@code ImportExportApiIT} tests imports and exports against a real
 * server.
 */
public final class StubImportExportService implements ImportExportService {

  @Override
  public long startImport(
      InputStream file,
      long declaredBytes,
      String name,
      boolean isTrial,
      ZoneId zone,
      ImportEncoding encoding,
      UserMapping mapping)
      throws IOException {
    file.readAllBytes();
    return 1;
  }

  @Override
  public Optional<ImportRun> findImport(long id) {
    return id == 1
        ? Optional.of(new ImportRun(id, State.DONE, "", "{}", Instant.now()))
        : Optional.empty();
  }

  @Override
  public boolean saveMapping(long id, Map<String, String> accounts) {
    return id == 1;
  }

  @Override
  public Optional<Map<String, String>> findMapping(long id) {
    return id == 1 ? Optional.of(Map.of()) : Optional.empty();
  }

  @Override
  public void exportRooms(OutputStream out, ExportFormat kind, UserId viewer, List<RoomId> rooms)
      throws IOException {
    out.write(rooms.toString().getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public long createExport(ExportFormat kind) {
    return 1;
  }

  @Override
  public Optional<Export> findExport(long id) {
    return id == 1
        ? Optional.of(new Export(ExportFormat.KODAMA, State.RUNNING, true, 0, 0, 0))
        : Optional.empty();
  }

  @Override
  public boolean claimExport(long id) {
    return true;
  }

  @Override
  public void writeExport(OutputStream out, long id, Export export) throws IOException {
    out.write(export.toString().getBytes(StandardCharsets.UTF_8));
  }
}
