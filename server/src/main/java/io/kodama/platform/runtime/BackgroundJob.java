package io.kodama.platform.runtime;

import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the failures of one background job. Every failure is counted. At most one per minute is
 * logged, as a warning with its stack trace. Thread-safe.
 *
 * <p>A job takes its counter from the enclosing {@link #countedBy} call, which spans the startup of
 * a server, or from the job whose {@link #run} creates it. Create jobs on one of these threads: a
 * job that is created anywhere else, such as in a command-line tool, only logs.
 */
public final class BackgroundJob {

  private static final Logger LOG = LoggerFactory.getLogger(BackgroundJob.class);
  private static final ScopedValue<Counters> COUNTERS = ScopedValue.newInstance();

  /** The failure counters of one server. */
  @FunctionalInterface
  public interface Counters {

    /** Registers a job and returns the action that increments its counter. */
    Runnable of(String job);
  }

  private final String name;
  private final Counters counters = COUNTERS.orElse(_ -> () -> {});
  private final Runnable counter;
  private final LogThrottle logThrottle;
  private final AtomicLong unlogged = new AtomicLong();

  /**
   * @param name identifies the job in the log and the metric; spaces become hyphens
   */
  public BackgroundJob(String name) {
    this(name, new LogThrottle());
  }

  /** Reports to the given counter. */
  public BackgroundJob(String name, Runnable counter) {
    this.name = name;
    this.counter = counter;
    this.logThrottle = new LogThrottle();
  }

  BackgroundJob(String name, LogThrottle logThrottle) {
    this.name = name.replace(' ', '-');
    this.counter = counters.of(this.name);
    this.logThrottle = logThrottle;
  }

  /** Calls {@code startup}. The jobs that it creates on this thread use these counters. */
  public static <T, X extends Throwable> T countedBy(
      Counters counters, ScopedValue.CallableOp<T, X> startup) throws X {
    return ScopedValue.where(COUNTERS, counters).call(startup);
  }

  String name() {
    return name;
  }

  /** Runs one step of the job. Reports whatever it throws, including an {@link Error}. */
  public void run(Runnable step) {
    try {
      ScopedValue.where(COUNTERS, counters).run(step);
    } catch (RuntimeException | Error e) {
      failed(e);
    }
  }

  /** Wraps a recurring task, which a scheduled executor would cancel after its first failure. */
  public Runnable guard(Runnable step) {
    return () -> run(step);
  }

  /** Reports a failure that the job has caught itself. */
  public void failed(Throwable failure) {
    counter.run();
    unlogged.incrementAndGet();
    if (logThrottle.isDue()) {
      LOG.warn(
          "Background job {} failed; failures since its last warning: {}",
          name,
          unlogged.getAndSet(0),
          failure);
    }
  }
}
