package io.kodama.platform.fileworker;

import static java.util.Comparator.comparingDouble;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Decides which requests get a worker process. Thread-safe.
 *
 * <p>Each user has an {@link Account} for each kind of work, which runs one request at a time. The
 * waiting account that has recently used the least time goes first. If all processes are busy, it
 * preempts a slow request of an account that has used more than twice as much. That request starts
 * again from the beginning. Among slow requests, the factor doubles the time of each round.
 */
final class WorkerScheduler {

  /** How long a request runs before it can be preempted. It includes the start of a process. */
  static final Duration TIME_SLICE = Duration.ofSeconds(3);

  /** How long to wait for a process that does the same work, instead of using another one. */
  static final Duration PATIENCE = Duration.ofSeconds(1);

  private static final Duration HALF_LIFE = Duration.ofMinutes(1);
  private static final double FORGOTTEN_NANOS = 1e7;
  private static final double INTERACTIVE_WEIGHT = 0.1;
  private static final long POLL_MILLIS = 50;

  /**
   * @param lane the kind of work
   * @param isInteractive whether a user waits for the result, so that its time counts for less
   */
  record Account(Object lane, Object user, boolean isInteractive) {}

  private record Usage(double nanos, long atNanos) {
    double at(long nowNanos) {
      return nanos * Math.pow(0.5, (double) (nowNanos - atNanos) / HALF_LIFE.toNanos());
    }
  }

  /** A request, from when it starts to wait until it is closed. */
  final class Turn implements AutoCloseable {
    private final Account account;
    private long startNanos;
    private volatile boolean isPreempted;

    private Turn(Account account) {
      this.account = account;
    }

    /** Returns whether the request may run. It waits for at most {@code timeout}. */
    boolean await(Duration timeout) throws InterruptedException {
      long deadlineNanos = nanoTime.getAsLong() + timeout.toNanos();
      synchronized (WorkerScheduler.this) {
        dispatch();
        while (!running.contains(this) && nanoTime.getAsLong() - deadlineNanos < 0) {
          WorkerScheduler.this.wait(POLL_MILLIS);
          dispatch();
        }
        return running.contains(this);
      }
    }

    /** Returns whether the request must stop and close its turn. */
    boolean isPreempted() {
      return isPreempted;
    }

    @Override
    public void close() {
      synchronized (WorkerScheduler.this) {
        long now = nanoTime.getAsLong();
        if (running.remove(this)) {
          usages.values().removeIf(usage -> usage.at(now) < FORGOTTEN_NANOS);
          usages.put(account, new Usage(totalUsage(now), now));
        }
        waiting.remove(this);
        dispatch();
        WorkerScheduler.this.notifyAll();
      }
    }

    private double pastUsage(long now) {
      Usage usage = usages.get(account);
      return usage == null ? 0 : usage.at(now);
    }

    private double totalUsage(long now) {
      return pastUsage(now)
          + (now - startNanos) * (account.isInteractive() ? INTERACTIVE_WEIGHT : 1);
    }

    private boolean hasRunFor(Duration time, long now) {
      return now - startNanos >= time.toNanos();
    }
  }

  private final int processes;
  private final LongSupplier nanoTime;
  private final List<Turn> waiting = new ArrayList<>();
  private final List<Turn> running = new ArrayList<>();
  private final Map<Account, Usage> usages = new HashMap<>();

  WorkerScheduler(int processes, LongSupplier nanoTime) {
    this.processes = processes;
    this.nanoTime = nanoTime;
  }

  /** Queues a request. Each has a blocked thread, so the callers bound their number. */
  synchronized Turn request(Account account) {
    Turn turn = new Turn(account);
    waiting.add(turn);
    return turn;
  }

  private void dispatch() {
    long now = nanoTime.getAsLong();
    for (Turn next : waiting.stream().sorted(comparingDouble(t -> t.pastUsage(now))).toList()) {
      if (running.stream().anyMatch(turn -> mustFollow(next, turn, now))) {
        continue;
      }
      if (running.size() == processes) {
        preemptFor(next, now);
        return;
      }
      waiting.remove(next);
      next.startNanos = now;
      running.add(next);
    }
  }

  private static boolean mustFollow(Turn next, Turn current, long now) {
    return current.account.equals(next.account)
        || (current.account.lane().equals(next.account.lane())
            && !current.hasRunFor(PATIENCE, now));
  }

  private void preemptFor(Turn next, long now) {
    if (running.stream().noneMatch(Turn::isPreempted)) {
      running.stream()
          .filter(turn -> turn.hasRunFor(TIME_SLICE, now))
          .filter(turn -> turn.totalUsage(now) > 2 * next.pastUsage(now))
          .max(comparingDouble(turn -> turn.totalUsage(now)))
          .ifPresent(turn -> turn.isPreempted = true);
    }
  }
}
