package io.kodama.feature.importexport;

import io.kodama.feature.importexport.ImportRunStore.ImportRun;
import io.kodama.feature.importexport.ImportRunStore.State;
import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.runtime.PeriodicTask;
import io.kodama.platform.runtime.StartupException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs uploaded imports one at a time, in order, on a platform thread. Each queued import holds its
 * upload, so disk space bounds the queue. Queued and running imports store a heartbeat, by which
 * any API server can distinguish them from imports whose server has stopped. Thread-safe.
 */
final class ImportQueue {

  static final String WAITING = "waiting to start";

  private static final String NO_REPORT = "{}";

  /** One import. */
  interface Task {

    /** Returns the report as JSON. */
    String run(Path file, Consumer<String> progress) throws StartupException;
  }

  private final Consumer<ImportRun> store;
  private final InstantSource clock;
  private final Duration heartbeat;
  private final BackgroundJob job = new BackgroundJob("import");
  private final ExecutorService thread =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform().daemon().name("import").factory());

  ImportQueue(Consumer<ImportRun> store, InstantSource clock, Duration heartbeat) {
    this.store = store;
    this.clock = clock;
    this.heartbeat = heartbeat;
  }

  /** Queues an import and takes ownership of the upload, even if this method throws. */
  void submit(long id, ImportUpload upload, Task task) {
    Status status = new Status(id);
    try {
      status.save();
    } catch (RuntimeException e) {
      upload.close();
      throw e;
    }
    PeriodicTask heartbeatTask = new PeriodicTask(job, heartbeat, status::save);
    heartbeatTask.startDelayed();
    thread.execute(
        job.guard(
            () -> {
              try (upload;
                  heartbeatTask) {
                run(status, upload.file(), task);
              }
            }));
  }

  private void run(Status status, Path file, Task task) {
    try {
      status.set(State.RUNNING, "", NO_REPORT);
      String report = task.run(file, progress -> status.set(State.RUNNING, progress, NO_REPORT));
      status.set(State.DONE, "", report);
    } catch (StartupException e) {
      String reason = String.valueOf(e.getMessage()).replace(file.toString(), "the file");
      status.set(State.FAILED, reason, NO_REPORT);
    } catch (RuntimeException | Error e) {
      job.failed(e);
      status.set(State.FAILED, "The import failed. See the server's log for the cause.", NO_REPORT);
    }
  }

  /** The lock keeps a heartbeat from overwriting a newer state. */
  private final class Status {

    private ImportRun run;

    Status(long id) {
      run = new ImportRun(id, State.RUNNING, WAITING, NO_REPORT, clock.instant());
    }

    synchronized void set(State state, String progress, String report) {
      run = new ImportRun(run.id(), state, progress, report, clock.instant());
      store.accept(run);
    }

    synchronized void save() {
      set(run.state(), run.told(), run.report());
    }
  }
}
