package io.kodama.platform.runtime;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Properties;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * The threads that carry the virtual ones: one for each core, but more while a server starts.
 *
 * <p>A virtual thread that waits for a class to be loaded or initialized by another keeps its
 * carrier. On two cores, two of them stop all others, and if the one that they wait for is among
 * these, for good (JDK-8369238, mended in Java 26). Classes are loaded in the first minute. Later
 * more carriers than cores only take turns: with eight on two cores, messages of a cluster took
 * half as long again.
 */
public final class CarrierThreads {

  private static final int WHILE_STARTING = 8;
  private static final Duration STARTING = Duration.ofMinutes(1);

  private CarrierThreads() {}

  /**
   * Has an effect until the first virtual thread is started; what was set by hand stays.
   *
   * @param properties the system's
   */
  public static void prepare(Properties properties) {
    // One thread less to wake between a socket and the virtual thread that waits for it.
    properties.putIfAbsent("jdk.pollerMode", "1");
    properties.putIfAbsent(
        "jdk.virtualThreadScheduler.parallelism", String.valueOf(whileStarting()));
  }

  /** Blocks until classes are loaded, and leaves one for each core. */
  public static void settle() throws InterruptedException {
    Thread.sleep(STARTING);
    VirtualThreadSchedulerMXBean scheduler =
        ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    if (scheduler.getParallelism() == whileStarting()) {
      scheduler.setParallelism(cores());
    }
  }

  private static int whileStarting() {
    return Math.max(WHILE_STARTING, cores());
  }

  private static int cores() {
    return Runtime.getRuntime().availableProcessors();
  }
}
