package io.kodama.platform.fileworker;

import io.kodama.platform.fileworker.WorkerProcess.Kind;
import io.kodama.platform.runtime.MemoryPlan;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Stream;

/** Keeps the worker processes, busy or idle, within the {@link MemoryPlan}. Thread-safe. */
final class WorkerPool {

  static final WorkerPool SHARED =
      new WorkerPool(MemoryPlan.current(), Duration.ofSeconds(30), WorkerProcess::start);

  interface Launcher {
    WorkerProcess start(Kind kind, long heapBytes) throws IOException;
  }

  /** One use of a process. Compared by identity. */
  private static final class Use {
    private final Object lane;

    private Use(Object lane) {
      this.lane = lane;
    }
  }

  private final MemoryPlan plan;
  private final Duration idleTimeout;
  private final Launcher launcher;
  private final WorkerScheduler scheduler;
  private final Map<WorkerProcess, Use> busy = new HashMap<>();

  private final Set<Object> stoppedLanes = Collections.newSetFromMap(new WeakHashMap<>());

  /** Each with its last use, the oldest first. */
  private final SequencedMap<WorkerProcess, Use> idle = new LinkedHashMap<>();

  WorkerPool(MemoryPlan plan, Duration idleTimeout, Launcher launcher) {
    this.launcher = launcher;
    this.plan = plan;
    this.idleTimeout = idleTimeout;
    this.scheduler = new WorkerScheduler(plan.workerCount(), System::nanoTime);
  }

  WorkerScheduler scheduler() {
    return scheduler;
  }

  /** Returns an idle or a new process. The caller must have a turn from the {@link #scheduler}. */
  synchronized WorkerProcess take(Kind kind, Object lane) throws IOException {
    if (stoppedLanes.contains(lane)) {
      throw new IOException("the file worker was stopped");
    }
    WorkerProcess process =
        idle.reversed().keySet().stream()
            .filter(candidate -> candidate.kind().equals(kind) && candidate.isAlive())
            .findFirst()
            .orElse(null);
    if (process == null) {
      if (isFull()) {
        idle.pollFirstEntry().getKey().kill();
      }
      process = launcher.start(kind, plan.workerHeapBytes());
    }
    idle.remove(process);
    busy.put(process, new Use(lane));
    return process;
  }

  /** Starts a process if there is none of this kind, and there is room for one. */
  synchronized void prepare(Kind kind, Object lane) throws IOException {
    if (!isFull() && processes().stream().noneMatch(process -> process.kind().equals(kind))) {
      release(take(kind, lane));
    }
  }

  private boolean isFull() {
    return busy.size() + idle.size() >= plan.workerCount();
  }

  /** Keeps a process for the next request. */
  synchronized void release(WorkerProcess process) {
    Use use = busy.remove(process);
    if (use != null) {
      idle.put(process, use);
      Thread.ofVirtual().name("file-worker-idle").start(() -> stopWhenIdle(process, use));
    }
  }

  /** Kills a busy process. Returns false if {@link #stop} has already done so. */
  synchronized boolean discard(WorkerProcess process) {
    process.kill();
    return busy.remove(process) != null;
  }

  private void stopWhenIdle(WorkerProcess process, Use lastUse) {
    try {
      Thread.sleep(idleTimeout);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    synchronized (this) {
      if (idle.remove(process, lastUse)) {
        process.kill();
      }
    }
  }

  /** Kills the processes that a lane uses or has used last, and gives it no other. */
  synchronized void stop(Object lane) {
    stoppedLanes.add(lane);
    for (Map<WorkerProcess, Use> processes : List.of(busy, idle)) {
      Map.copyOf(processes)
          .forEach(
              (process, use) -> {
                if (use.lane.equals(lane)) {
                  processes.remove(process);
                  process.kill();
                }
              });
    }
  }

  /**
   * Returns whether a process must be killed, because it exceeds its part while all together exceed
   * the memory. Image decoders allocate outside of the Java heap, so its limit is not enough.
   */
  boolean isUsingTooMuchMemory(WorkerProcess process) {
    return process.residentBytes() > plan.workerBytes()
        && processes().stream().mapToLong(WorkerProcess::residentBytes).sum()
            > plan.bytesLeftForWorkers(Runtime.getRuntime().totalMemory());
  }

  synchronized List<WorkerProcess> processes() {
    return Stream.concat(busy.keySet().stream(), idle.keySet().stream()).toList();
  }
}
