package io.kodama.app;

import io.kodama.api.Moves;
import io.kodama.config.Config;
import io.kodama.exports.Exporter;
import io.kodama.exports.Exporter.Progress;
import io.kodama.files.FileVault;
import io.kodama.imports.Fetcher;
import io.kodama.imports.Report;
import io.kodama.message.RoomId;
import io.kodama.runtime.ScratchFolder;
import io.kodama.runtime.StartFailure;
import io.kodama.store.ImportStore.Run;
import io.kodama.store.ImportStore.State;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What people bring and take along in the page: one import at a time, in the background. */
final class PageMoves implements Moves {

  private static final Logger LOG = LoggerFactory.getLogger(PageMoves.class);
  private static final InstantSource CLOCK = InstantSource.system();
  private static final Path SCRATCH = Path.of(System.getProperty("java.io.tmpdir"));

  /** An export that says nothing for so long has lost its server, or nobody wanted it. */
  private static final Duration SILENCE = Duration.ofHours(1);

  /** Stands before what is told of an export. */
  private static final String EXPORT = "export";

  private static final String NOTHING = "{}";

  private final Config config;
  private final Stores stores;
  private final LongSupplier ids;
  private final @Nullable FileVault vault;
  private final Semaphore turn = new Semaphore(1, true);

  PageMoves(Config config, Stores stores, LongSupplier ids, @Nullable FileVault vault) {
    this.config = config;
    this.stores = stores;
    this.ids = ids;
    this.vault = vault;
    ScratchFolder.sweep(SCRATCH);
  }

  @Override
  public long begin(InputStream file, String name, boolean isTrial, ZoneId zone)
      throws IOException {
    long id = ids.getAsLong();
    ScratchFolder folder = ScratchFolder.in(SCRATCH);
    // What is no name of a file is called something else.
    Path kept =
        folder
            .path()
            .resolve(name.replaceAll("[^\\p{L}\\p{N}._ -]", "_").replaceAll("^[. ]+$", "export"));
    try {
      Files.copy(file, kept);
    } catch (IOException | RuntimeException e) {
      folder.close();
      throw e;
    }
    note(id, State.RUNNING, "", NOTHING);
    Thread.ofPlatform()
        .daemon()
        .name("import")
        .start(
            () -> {
              try (folder) {
                bring(id, kept, isTrial, zone);
              }
            });
    return id;
  }

  private void bring(long id, Path file, boolean isTrial, ZoneId zone) {
    turn.acquireUninterruptibly();
    try {
      Report report =
          Imports.run(
              stores,
              ids,
              config,
              file,
              zone,
              Fetcher.NONE,
              null,
              isTrial,
              told -> note(id, State.RUNNING, told, NOTHING));
      note(id, State.DONE, "", report.json());
    } catch (StartFailure e) {
      String why = String.valueOf(e.getMessage());
      note(id, State.FAILED, why.replace(file.toString(), "the file"), NOTHING);
    } catch (RuntimeException e) {
      LOG.error("an import failed", e);
      note(id, State.FAILED, "the server's log says why", NOTHING);
    } finally {
      turn.release();
    }
  }

  private void note(long id, State state, String told, String report) {
    stores.imports().note(new Run(id, state, told, report, CLOCK.instant()));
  }

  @Override
  public Optional<Run> found(long id) {
    return stores.imports().run(id);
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
    List<?> values =
        List.of(
            EXPORT,
            export.kind(),
            export.wanted(),
            export.rooms(),
            export.all(),
            export.messages());
    String told = values.stream().map(String::valueOf).collect(Collectors.joining(" "));
    note(id, export.state(), told, NOTHING);
  }

  @Override
  public Optional<Export> export(long id) {
    return stores
        .imports()
        .run(id)
        .filter(run -> run.told().startsWith(EXPORT + " "))
        .map(PageMoves::export);
  }

  private static Export export(Run run) {
    String[] told = run.told().split(" ", -1);
    boolean isLost =
        run.state() == State.RUNNING && run.updatedAt().plus(SILENCE).isBefore(CLOCK.instant());
    return new Export(
        Kind.valueOf(told[1]),
        isLost ? State.FAILED : run.state(),
        !isLost && Boolean.parseBoolean(told[2]),
        Integer.parseInt(told[3]),
        Integer.parseInt(told[4]),
        Long.parseLong(told[5]));
  }

  @Override
  public void writeAll(OutputStream out, long id, Export export) throws IOException {
    List<RoomId> rooms = stores.exports().rooms(null);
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

  /** Notes how far an export is, once a second at most. */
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
