package io.kodama.feature.importexport;

import io.kodama.feature.importexport.imports.ImportStore.Run;
import io.kodama.feature.importexport.imports.ImportStore.State;
import io.kodama.model.RoomId;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/**
 * A stub that imports nothing. {@code PageMovesIT} tests imports and exports against a real server.
 */
public final class NoMoves implements Moves {

  @Override
  public long begin(InputStream file, long declaredBytes, String name, boolean isTrial, ZoneId zone)
      throws IOException {
    file.readAllBytes();
    return 1;
  }

  @Override
  public Optional<Run> found(long id) {
    return id == 1
        ? Optional.of(new Run(id, State.DONE, "", "{}", Instant.now()))
        : Optional.empty();
  }

  @Override
  public void write(OutputStream out, Kind kind, List<RoomId> rooms) throws IOException {
    out.write(rooms.toString().getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public long prepare(Kind kind) {
    return 1;
  }

  @Override
  public Optional<Export> export(long id) {
    return id == 1
        ? Optional.of(new Export(Kind.KODAMA, State.RUNNING, true, 0, 0, 0))
        : Optional.empty();
  }

  @Override
  public boolean claim(long id) {
    return true;
  }

  @Override
  public void writeAll(OutputStream out, long id, Export export) throws IOException {
    out.write(export.toString().getBytes(StandardCharsets.UTF_8));
  }
}
