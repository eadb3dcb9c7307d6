package io.kodama.feature.importexport;

import io.kodama.core.api.CoreStores;
import io.kodama.feature.importexport.ExportRunStore.ExportRun;
import io.kodama.feature.importexport.exports.ExportStore;
import io.kodama.feature.importexport.exports.Exporter;
import io.kodama.feature.importexport.exports.Exporter.Progress;
import io.kodama.feature.importexport.imports.Fetcher;
import io.kodama.feature.importexport.imports.ImportStore;
import io.kodama.feature.importexport.imports.ImportStore.Run;
import io.kodama.feature.importexport.imports.ImportStore.State;
import io.kodama.model.RoomId;
import io.kodama.platform.blob.FileVault;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.DataDisk;
import io.kodama.platform.runtime.ScratchFolder;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Runs the imports and exports that are requested through the API. */
public final class PageMoves implements Moves {

  private static final InstantSource CLOCK = InstantSource.system();
  private static final Path SCRATCH = Path.of(System.getProperty("java.io.tmpdir"));

  /** An export without progress for this long has lost its server or was never downloaded. */
  private static final Duration SILENCE = Duration.ofHours(1);

  /** Well below the ten minutes after which the API reports a stale import as failed. */
  private static final Duration HEARTBEAT = Duration.ofSeconds(30);

  private final Config config;
  private final CoreStores stores;
  private final LongSupplier ids;
  private final @Nullable FileVault vault;
  private final ImportQueue imports;
  private final ExportRunStore exports;

  public PageMoves(Config config, CoreStores stores, LongSupplier ids, @Nullable FileVault vault) {
    this.config = config;
    this.stores = stores;
    this.ids = ids;
    this.vault = vault;
    this.imports = new ImportQueue(new ImportStore(stores.database())::note, CLOCK, HEARTBEAT);
    this.exports = new ExportRunStore(stores.database());
    ScratchFolder.sweep(SCRATCH);
  }

  @Override
  public long begin(InputStream body, long declaredBytes, String name, boolean isTrial, ZoneId zone)
      throws IOException {
    long id = ids.getAsLong();
    imports.submit(
        id,
        ImportUpload.receive(
            body, declaredBytes, name, SCRATCH, () -> DataDisk.of(SCRATCH).freeBytes()),
        (file, progress) ->
            Imports.run(stores, ids, config, file, zone, Fetcher.NONE, null, isTrial, progress)
                .json());
    return id;
  }

  @Override
  public Optional<Run> found(long id) {
    return new ImportStore(stores.database()).run(id);
  }

  @Override
  public void write(OutputStream out, Kind kind, List<RoomId> rooms) throws IOException {
    write(out, kind, Exporter.Scope.MEMBER, rooms, _ -> {});
  }

  private void write(
      OutputStream out,
      Kind kind,
      Exporter.Scope scope,
      List<RoomId> rooms,
      Consumer<Progress> progress)
      throws IOException {
    Exports.write(
        stores, config, vault, out, Exporter.Kind.valueOf(kind.name()), scope, rooms, progress);
  }

  @Override
  public long prepare(Kind kind) {
    long id = ids.getAsLong();
    note(id, new Export(kind, State.RUNNING, true, 0, 0, 0));
    return id;
  }

  private void note(long id, Export export) {
    exports.save(
        new ExportRun(
            id,
            export.kind().name().toLowerCase(Locale.ROOT),
            export.state(),
            !export.wanted(),
            export.rooms(),
            export.all(),
            export.messages(),
            CLOCK.instant()));
  }

  @Override
  public Optional<Export> export(long id) {
    return exports.find(id).map(PageMoves::export);
  }

  private static Export export(ExportRun run) {
    boolean isLost =
        run.state() == State.RUNNING && run.updatedAt().plus(SILENCE).isBefore(CLOCK.instant());
    return new Export(
        Kind.valueOf(run.format().toUpperCase(Locale.ROOT)),
        isLost ? State.FAILED : run.state(),
        !isLost && !run.claimed(),
        run.rooms(),
        run.allRooms(),
        run.messages());
  }

  @Override
  public boolean claim(long id) {
    return exports.claim(id, CLOCK.instant());
  }

  @Override
  public void writeAll(OutputStream out, long id, Export export) throws IOException {
    List<RoomId> rooms = new ExportStore(stores.database()).rooms(null);
    Telling telling = new Telling(id, export.kind());
    telling.note(new Progress(0, rooms.size(), 0), State.RUNNING);
    State end = State.FAILED;
    try {
      write(out, export.kind(), Exporter.Scope.SERVER, rooms, telling::hear);
      end = State.DONE;
    } finally {
      telling.note(telling.last, end);
    }
  }

  /** Saves the progress of an export, at most once per second. */
  private final class Telling {

    private static final long PAUSE_NANOS = 1_000_000_000L;

    private final long id;
    private final Kind kind;
    private Progress last = new Progress(0, 0, 0);
    private long noted;

    Telling(long id, Kind kind) {
      this.id = id;
      this.kind = kind;
    }

    void hear(Progress progress) {
      last = progress;
      if (System.nanoTime() - noted > PAUSE_NANOS) {
        note(progress, State.RUNNING);
      }
    }

    void note(Progress progress, State state) {
      last = progress;
      noted = System.nanoTime();
      PageMoves.this.note(
          id,
          new Export(kind, state, false, progress.rooms(), progress.all(), progress.messages()));
    }
  }
}
