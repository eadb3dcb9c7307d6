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

  private static final int MIN_STARTUP_PARALLELISM = 8;
  private static final Duration STARTUP_PERIOD = Duration.ofMinutes(1);

  private CarrierThreads() {}

  /**
   * Must be called before the first virtual thread starts. Explicitly set properties are kept.
   *
   * @param properties the system properties
   */
  public static void configure(Properties properties) {
    // Saves one thread wake-up between a socket and the virtual thread that waits for it.
    properties.putIfAbsent("jdk.pollerMode", "1");
    properties.putIfAbsent(
        "jdk.virtualThreadScheduler.parallelism", String.valueOf(startupParallelism()));
  }

  /** Waits for the startup period to end, then reduces the carriers to one per core. */
  public static void reduceAfterStartup() throws InterruptedException {
    Thread.sleep(STARTUP_PERIOD);
    VirtualThreadSchedulerMXBean scheduler =
        ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    if (scheduler.getParallelism() == startupParallelism()) {
      scheduler.setParallelism(cores());
    }
  }

  private static int startupParallelism() {
    return Math.max(MIN_STARTUP_PARALLELISM, cores());
  }

  private static int cores() {
    return Runtime.getRuntime().availableProcessors();
  }
}
