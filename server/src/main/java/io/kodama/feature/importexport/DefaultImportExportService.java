package io.kodama.feature.importexport;

import io.kodama.core.api.CoreStores;
import io.kodama.core.uploads.UploadPolicy;
import io.kodama.feature.importexport.ExportRunStore.ExportRun;
import io.kodama.feature.importexport.ImportRunStore.ImportRun;
import io.kodama.feature.importexport.ImportRunStore.State;
import io.kodama.feature.importexport.exports.ExportScope;
import io.kodama.feature.importexport.exports.ExportStore;
import io.kodama.feature.importexport.exports.Exporter.Progress;
import io.kodama.feature.importexport.exports.Exporter.Selection;
import io.kodama.feature.importexport.exports.OutputFormat;
import io.kodama.feature.importexport.imports.ImportFileFetcher;
import io.kodama.feature.importexport.imports.UserMapping;
import io.kodama.feature.users.csv.ImportEncoding;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.config.Config;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.runtime.DiskSpace;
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
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Runs the imports and exports that are requested through the API. */
final class DefaultImportExportService implements ImportExportService {

  private static final Path TEMP_DIRECTORY = Path.of(System.getProperty("java.io.tmpdir"));

  /** An export without progress for this long has lost its server or was never downloaded. */
  private static final Duration STALE_AFTER = Duration.ofHours(1);

  private final Config config;
  private final CoreStores stores;
  private final UploadPolicy uploads;
  private final LongSupplier ids;
  private final InstantSource clock;
  private final @Nullable BlobStore blobStore;
  private final ImportQueue imports;
  private final ExportRunStore exports;

  DefaultImportExportService(
      Config config,
      CoreStores stores,
      UploadPolicy uploads,
      LongSupplier ids,
      JobRunner jobs,
      InstantSource clock,
      @Nullable BlobStore blobStore) {
    this.config = config;
    this.stores = stores;
    this.uploads = uploads;
    this.ids = ids;
    this.clock = clock;
    this.blobStore = blobStore;
    this.imports = new ImportQueue(new ImportRunStore(stores.database())::saveRun, clock, jobs);
    this.exports = new ExportRunStore(stores.database());
    ScratchFolder.deleteAbandoned(TEMP_DIRECTORY);
  }

  @Override
  public long startImport(
      InputStream body,
      long declaredBytes,
      String name,
      boolean dryRun,
      ZoneId zone,
      @Nullable ImportEncoding encoding,
      UserMapping mapping)
      throws IOException {
    long id = ids.getAsLong();
    imports.submit(
        id,
        ImportUpload.receive(
            body,
            declaredBytes,
            name,
            TEMP_DIRECTORY,
            () -> DiskSpace.of(TEMP_DIRECTORY).freeBytes()),
        (file, progress) ->
            ImportRunner.run(
                    stores,
                    ids,
                    clock,
                    config,
                    new ImportFile(file, zone, encoding),
                    ImportFileFetcher.NONE,
                    mapping,
                    dryRun,
                    progress,
                    _ -> {})
                .toJson());
    return id;
  }

  @Override
  public Optional<ImportRun> findImport(long id) {
    return new ImportRunStore(stores.database()).findRun(id);
  }

  @Override
  public boolean saveMapping(long id, Map<String, String> accounts) {
    return new ImportRunStore(stores.database()).saveMapping(id, accounts);
  }

  @Override
  public Optional<Map<String, String>> findMapping(long id) {
    return new ImportRunStore(stores.database()).findMapping(id);
  }

  @Override
  public void exportRooms(OutputStream out, ExportFormat format, UserId viewer, List<RoomId> rooms)
      throws IOException {
    write(out, format, new Selection(ExportScope.MEMBER, viewer, rooms), _ -> {});
  }

  private void write(
      OutputStream out, ExportFormat format, Selection selection, Consumer<Progress> progress)
      throws IOException {
    ExportRunner.write(
        stores,
        uploads,
        config,
        blobStore,
        out,
        OutputFormat.valueOf(format.name()),
        selection,
        progress);
  }

  @Override
  public long createExport(ExportFormat format) {
    long id = ids.getAsLong();
    save(id, new Export(format, State.RUNNING, true, 0, 0, 0));
    return id;
  }

  private void save(long id, Export export) {
    exports.save(
        new ExportRun(
            id,
            export.kind().name().toLowerCase(Locale.ROOT),
            export.state(),
            !export.downloadable(),
            export.rooms(),
            export.all(),
            export.messages(),
            clock.instant()));
  }

  @Override
  public Optional<Export> findExport(long id) {
    return exports.find(id).map(this::export);
  }

  private Export export(ExportRun run) {
    boolean isAbandoned =
        run.state() == State.RUNNING && run.updatedAt().plus(STALE_AFTER).isBefore(clock.instant());
    return new Export(
        ExportFormat.valueOf(run.format().toUpperCase(Locale.ROOT)),
        isAbandoned ? State.FAILED : run.state(),
        !isAbandoned && !run.claimed(),
        run.rooms(),
        run.allRooms(),
        run.messages());
  }

  @Override
  public boolean claimExport(long id) {
    return exports.claim(id, clock.instant());
  }

  @Override
  public void writeExport(OutputStream out, long id, Export export) throws IOException {
    List<RoomId> rooms = new ExportStore(stores.database()).listRooms(null);
    ProgressRecorder recorder = new ProgressRecorder(id, export.kind());
    recorder.save(new Progress(0, rooms.size(), 0), State.RUNNING);
    State end = State.FAILED;
    try {
      write(
          out, export.kind(), new Selection(ExportScope.SERVER, null, rooms), recorder::onProgress);
      end = State.DONE;
    } finally {
      recorder.save(recorder.last, end);
    }
  }

  /** Saves the progress of an export, at most once per second. */
  private final class ProgressRecorder {

    private static final long SAVE_INTERVAL_NANOS = 1_000_000_000L;

    private final long id;
    private final ExportFormat format;
    private Progress last = new Progress(0, 0, 0);
    private long savedAtNanos;

    ProgressRecorder(long id, ExportFormat format) {
      this.id = id;
      this.format = format;
    }

    void onProgress(Progress progress) {
      last = progress;
      if (System.nanoTime() - savedAtNanos > SAVE_INTERVAL_NANOS) {
        save(progress, State.RUNNING);
      }
    }

    void save(Progress progress, State state) {
      last = progress;
      savedAtNanos = System.nanoTime();
      DefaultImportExportService.this.save(
          id,
          new Export(
              format, state, false, progress.rooms(), progress.totalRooms(), progress.messages()));
    }
  }
}
