package io.kodama.platform.runtime;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.VMOption;
import java.lang.management.ManagementFactory;

/**
 * Divides the memory of a machine or container among the server, the embedded PostgreSQL and the
 * file workers. The workers get what the others leave. The launcher {@code deploy/image/kodama}
 * sizes the heap so that at least one fits.
 *
 * @param heapBytes the maximum heap of the server
 * @param hasDatabase whether the server may run the embedded PostgreSQL
 */
public record MemoryPlan(long totalBytes, long heapBytes, boolean hasDatabase) {

  private static final long MIB = 1 << 20;

  /**
   * Classes, compiled code and thread stacks. Network buffers and the garbage collector's tables
   * add a sixteenth of the memory.
   */
  private static final long SERVER_OVERHEAD = 96 * MIB;

  /** The private memory of PostgreSQL's processes, and the instance that verifies a backup. */
  private static final long DATABASE_OVERHEAD = 64 * MIB;

  private static final long WORKER_OVERHEAD = 56 * MIB;
  private static final long MIN_WORKER_HEAP = 96 * MIB;
  private static final long MAX_WORKER_HEAP = 256 * MIB;
  private static final int MAX_WORKERS = 4;

  /** Returns the plan of this process. The launcher's property keeps their sums the same. */
  public static MemoryPlan current() {
    boolean hasDatabase = !Boolean.getBoolean("kodama.no-embedded-database");
    return new MemoryPlan(availableBytes(), Runtime.getRuntime().maxMemory(), hasDatabase);
  }

  /** Returns the memory of the machine, unless a cgroup or {@code -XX:MaxRAM} limits it. */
  private static long availableBytes() {
    VMOption maxRam =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class).getVMOption("MaxRAM");
    return switch (maxRam.getOrigin()) {
      case DEFAULT, ERGONOMIC ->
          ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
      default -> Long.parseLong(maxRam.getValue());
    };
  }

  /** Returns PostgreSQL's {@code shared_buffers}, which take memory only once they are used. */
  public long databaseBufferBytes() {
    return Math.clamp(totalBytes / 16, 16 * MIB, 192 * MIB);
  }

  /** Returns the memory that is left while the server's heap has the given size. */
  public long bytesLeftForWorkers(long currentHeapBytes) {
    long database = hasDatabase ? databaseBufferBytes() + DATABASE_OVERHEAD : 0;
    return totalBytes - currentHeapBytes - SERVER_OVERHEAD - totalBytes / 16 - database;
  }

  /** Returns at least 1. There is a second worker only if both can have the largest heap. */
  public int workerCount() {
    return Math.clamp(
        bytesLeftForWorkers(heapBytes) / (MAX_WORKER_HEAP + WORKER_OVERHEAD), 1, MAX_WORKERS);
  }

  public long workerHeapBytes() {
    return Math.clamp(
        bytesLeftForWorkers(heapBytes) - WORKER_OVERHEAD, MIN_WORKER_HEAP, MAX_WORKER_HEAP);
  }

  /** Returns the memory of one worker process. */
  public long workerBytes() {
    return workerHeapBytes() + WORKER_OVERHEAD;
  }
}
