package io.kodama;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Runs parser tests under a stack, memory and CPU cap, and generates their inputs.
 *
 * <p>Each case runs on a thread with a 256 KiB stack and fails if it allocates more than 512 MiB in
 * total or uses more than 10 seconds of CPU time. The CPU cap is a hang guard, not a benchmark:
 * choose inputs large enough that linear code needs milliseconds and quadratic code needs minutes.
 * Both caps count only the test thread, so load on the machine does not affect the result.
 */
public final class Fuzz {

  /** Seeds per property: 200 by default, 2,000 with {@code -Dlong}. */
  private static final int SEEDS = System.getProperty("long") == null ? 200 : 2_000;

  private static final int PATTERNS = System.getProperty("long") == null ? 4 : 200;

  private static final long STACK_BYTES = 256 << 10;
  private static final long MAX_ALLOCATED_BYTES = 512L << 20;
  private static final Duration MAX_CPU_TIME = Duration.ofSeconds(10);

  /** For a case that blocks without using the CPU. */
  private static final Duration MAX_WAIT = Duration.ofMinutes(5);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private Fuzz() {}

  /** One test case. */
  public interface Case {
    void run() throws Exception;
  }

  /** A property that must hold for every seed. */
  public interface Property {
    void check(Random random) throws Exception;
  }

  /** Consumes one generated input. */
  public interface Target {
    void accept(String input) throws Exception;
  }

  /** Checks a property for each seed under the caps. A failure names its seed. */
  public static void forEachSeed(Property property) {
    for (long seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed * 0x9E3779B97F4A7C15L);
      runCapped("seed " + seed, () -> property.check(random));
    }
  }

  /**
   * Feeds the target the shapes that expose backtracking and recursion: each token repeated to
   * {@code length} characters, both alone and between two letters.
   */
  public static void forEachRepetition(List<String> tokens, int length, Target target) {
    for (String token : tokens) {
      String run = token.repeat(length / token.length());
      runCapped("'%s' repeated".formatted(token), () -> target.accept(run));
      runCapped("'%s' repeated in a text".formatted(token), () -> target.accept("a" + run + "b"));
    }
  }

  /**
   * Feeds the target seeded inputs that consist of a random start, a random pattern repeated to
   * about {@code length} characters, and a random end.
   */
  public static void forEachPattern(List<String> tokens, int length, Target target) {
    Random random = new Random(1);
    for (int i = 0; i < PATTERNS; i++) {
      String start = randomText(random, tokens, 2);
      String pattern = pick(random, tokens) + randomText(random, tokens, 2);
      String end = randomText(random, tokens, 2);
      runCapped(
          "'%s', '%s' repeated, '%s'".formatted(start, pattern, end),
          () -> target.accept(start + pattern.repeat(length / pattern.length()) + end));
    }
  }

  /** Returns up to {@code maxTokens} randomly chosen tokens, concatenated. */
  public static String randomText(Random random, List<String> tokens, int maxTokens) {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(maxTokens + 1); i > 0; i--) {
      text.append(pick(random, tokens));
    }
    return text.toString();
  }

  /** Returns a random element. */
  public static <T> T pick(Random random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Runs one case under the caps. Any exception or error, including a stack overflow, fails it. */
  public static void runCapped(String name, Case test) {
    AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    Runnable body =
        () -> {
          try {
            test.run();
            checkCaps(Thread.currentThread());
          } catch (Throwable e) {
            failure.set(e);
          }
        };
    // A daemon, because a thread that is stuck in a regular expression cannot be stopped.
    Thread thread = Thread.ofPlatform().daemon().name("fuzz").stackSize(STACK_BYTES).start(body);
    try {
      await(thread);
    } catch (AssertionError | InterruptedException e) {
      e.setStackTrace(thread.getStackTrace());
      thread.interrupt();
      throw new AssertionError(name + ": " + e.getMessage(), e);
    }
    Throwable cause = failure.get();
    if (cause != null) {
      throw new AssertionError(name + ": " + cause, cause);
    }
  }

  private static void await(Thread thread) throws InterruptedException {
    for (long polls = MAX_WAIT.dividedBy(POLL_INTERVAL); !thread.join(POLL_INTERVAL); polls--) {
      checkCaps(thread);
      if (polls == 0) {
        throw new AssertionError("still blocked after " + MAX_WAIT);
      }
    }
  }

  private static void checkCaps(Thread thread) {
    long allocated = THREADS.getThreadAllocatedBytes(thread.threadId());
    if (allocated > MAX_ALLOCATED_BYTES) {
      throw new AssertionError("allocated %,d bytes".formatted(allocated));
    }
    if (THREADS.getThreadCpuTime(thread.threadId()) > MAX_CPU_TIME.toNanos()) {
      throw new AssertionError("used more than " + MAX_CPU_TIME + " of CPU time");
    }
  }
}
