package io.kodama.platform.fileworker;

import io.kodama.platform.fileworker.WorkerProcess.Kind;
import io.kodama.platform.runtime.MemoryPlan;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Creates file workers that do not share their processes with other tests. */
public final class TestWorkers {

  private static final MemoryPlan SMALLEST = new MemoryPlan(256 << 20, 128 << 20, false);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private TestWorkers() {}

  static WorkerPool poolOfOne() {
    return new WorkerPool(SMALLEST, TIMEOUT, WorkerProcess::start);
  }

  /** Returns a worker for text that always times out. */
  public static FileWorker withoutTime() {
    return new FileWorker(poolOfOne(), new Kind(List.of(), true), Duration.ZERO, false);
  }

  /** Returns a worker for text whose processes are killed before they answer. */
  public static FileWorker crashing() {
    WorkerPool pool = new WorkerPool(SMALLEST, TIMEOUT, TestWorkers::startAndKill);
    return new FileWorker(pool, new Kind(List.of(), true), TIMEOUT, false);
  }

  private static WorkerProcess startAndKill(Kind kind, long heapBytes) throws IOException {
    WorkerProcess process = WorkerProcess.start(kind, heapBytes);
    process.kill();
    return process;
  }
}
