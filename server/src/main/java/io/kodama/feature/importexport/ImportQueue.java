package io.kodama.feature.importexport;

import io.kodama.feature.importexport.ImportRunStore.ImportRun;
import io.kodama.feature.importexport.ImportRunStore.State;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.runtime.StartupException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/**
 * Runs uploaded imports one at a time, in order, on a platform thread. Each queued import holds its
 * upload, so disk space bounds the queue. Queued and running imports store a heartbeat, by which
 * any API server can distinguish them from imports whose server has stopped. Thread-safe.
 */
final class ImportQueue {

  static final String WAITING = "waiting to start";

  private static final String NO_REPORT = "{}";
  private static final Job JOB = Job.of("import", Duration.ofMinutes(1), Job.Option.LONG_RUNNING);

  /** Runs well within the ten minutes after which the API reports a stale import as failed. */
  private static final Job HEARTBEAT = Job.delayed("import-heartbeat", Duration.ofSeconds(30));

  /** One import. */
  interface Task {

    /** Returns the report as JSON. */
    String run(Path file, Consumer<String> progress) throws StartupException;
  }

  private final Consumer<ImportRun> store;
  private final InstantSource clock;
  private final Queue<Queued> queue = new ConcurrentLinkedQueue<>();
  private final ScheduledJob worker;

  private record Queued(Status status, ImportUpload upload, Task task) {}

  ImportQueue(Consumer<ImportRun> store, InstantSource clock, JobRunner jobs) {
    this.store = store;
    this.clock = clock;
    this.worker = jobs.schedule(JOB, this::runNext);
    jobs.schedule(HEARTBEAT, () -> queue.forEach(queued -> queued.status().save()));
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
    queue.add(new Queued(status, upload, task));
    worker.wake();
  }

  private void runNext() {
    Queued next = queue.peek();
    if (next != null) {
      try (ImportUpload upload = next.upload()) {
        run(next.status(), upload.file(), next.task());
      } finally {
        queue.remove();
        worker.wake();
      }
    }
  }

  private static void run(Status status, Path file, Task task) {
    try {
      status.set(State.RUNNING, "", NO_REPORT);
      String report = task.run(file, progress -> status.set(State.RUNNING, progress, NO_REPORT));
      status.set(State.DONE, "", report);
    } catch (StartupException e) {
      String reason = String.valueOf(e.getMessage()).replace(file.toString(), "the file");
      status.set(State.FAILED, reason, NO_REPORT);
    } catch (RuntimeException | Error e) {

      status.set(State.FAILED, "The import failed. See the server's log for the cause.", NO_REPORT);
      throw e;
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
