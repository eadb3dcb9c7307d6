package io.kodama.platform.runtime;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Properties;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Configures the number of carrier threads for virtual threads: one per core, but more during
 * startup.
 *
 * <p>A virtual thread that waits for another to load or initialize a class pins its carrier. On two
 * cores, two such threads block all others, and deadlock if the thread they wait for is among those
 * (JDK-8369238, fixed in Java 26). Classes are loaded during the first minute. After that, more
 * carriers than cores only compete: with eight on two cores, message latency in a cluster was 50%
 * higher.
 */
public final class CarrierThreads {

  private static final int WHILE_STARTING = 8;
  private static final Duration STARTING = Duration.ofMinutes(1);

  private CarrierThreads() {}

  /**
   * Must be called before the first virtual thread starts. Explicitly set properties are kept.
   *
   * @param properties the system properties
   */
  public static void prepare(Properties properties) {
    // Saves one thread wake-up between a socket and the virtual thread that waits for it.
    properties.putIfAbsent("jdk.pollerMode", "1");
    properties.putIfAbsent(
        "jdk.virtualThreadScheduler.parallelism", String.valueOf(whileStarting()));
  }

  /** Waits for the startup period to end, then reduces the carriers to one per core. */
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
