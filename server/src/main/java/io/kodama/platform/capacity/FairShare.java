package io.kodama.platform.capacity;

import io.kodama.platform.capacity.OverloadException.Reason;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Divides concurrent work among owners, such as users or addresses. Thread-safe.
 *
 * <p>A released permit goes to the waiting owner that holds the fewest, and equal owners take
 * turns. If the queue is full, the owner with the most waiters loses its newest one to an owner
 * with fewer. An owner's excess therefore delays others by at most one turn, and never causes their
 * rejection.
 *
 * <p>A permit has the weight 1 unless the caller gives another, such as a number of kilobytes.
 */
public final class FairShare {

  /**
   * @param running the total weight of the permits
   * @param waiting the length of the queue
   * @param maxWait how long a caller stays in the queue
   */
  public record Limits(
      int running, int runningPerOwner, int waiting, int waitingPerOwner, Duration maxWait) {

    public Limits {
      if (running < 1 || runningPerOwner < 1 || waiting < 0 || waitingPerOwner < 0) {
        throw new IllegalArgumentException("a share needs a permit, and no negative queue length");
      }
    }

    public static Limits withoutQueue(int running, int runningPerOwner) {
      return new Limits(running, runningPerOwner, 0, 0, Duration.ZERO);
    }
  }

  /** The right to run one piece of work. Closing it again has no effect. */
  public final class Permit implements AutoCloseable {
    private final int weight;
    private @Nullable Owner owner;

    private Permit(Owner owner, int weight) {
      this.owner = owner;
      this.weight = weight;
    }

    @Override
    public void close() {
      synchronized (FairShare.this) {
        if (owner != null) {
          release(owner, weight);
          owner = null;
        }
      }
    }
  }

  /** Exists only while it has a permit or a waiter. */
  private static final class Owner {
    final Object key;
    int running;

    Owner(Object key) {
      this.key = key;
    }
  }

  private static final class Waiter {
    final Owner owner;
    final int weight;
    final CountDownLatch wakeUp = new CountDownLatch(1);
    @Nullable Permit permit;
    boolean isDisplaced;

    Waiter(Owner owner, int weight) {
      this.owner = owner;
      this.weight = weight;
    }
  }

  private final String pluralName;
  private final Limits limits;
  private final Map<Object, Owner> owners = new HashMap<>();

  /** The waiters of each owner that has any, in the order of the owners' turns. */
  private final LinkedHashMap<Owner, Deque<Waiter>> queues = new LinkedHashMap<>();

  private int running;
  private int waiting;

  /**
   * @param pluralName names the work in error messages, such as "searches"
   */
  public FairShare(String pluralName, Limits limits) {
    this.pluralName = pluralName;
    this.limits = limits;
  }

  /** Returns a permit if one is free for the owner, and otherwise null. Never waits. */
  public synchronized @Nullable Permit poll(Object key) {
    return poll(key, 1);
  }

  private @Nullable Permit poll(Object key, int weight) {
    if (running + weight > limits.running()) {
      return null;
    }
    Owner owner = owners.computeIfAbsent(key, Owner::new);
    return exceedsShare(owner, weight) ? null : grant(owner, weight);
  }

  /**
   * Returns a permit without waiting.
   *
   * @throws OverloadException if none is free for the owner
   */
  public synchronized Permit tryAcquire(Object key) {
    Permit permit = poll(key);
    if (permit == null) {
      Owner owner = owners.get(key);
      throw rejection(owner != null && exceedsShare(owner, 1));
    }
    return permit;
  }

  /**
   * Returns a permit, and waits for it if necessary.
   *
   * @throws OverloadException if the queue is full, the wait times out, or the {@linkplain
   *     Cancellation#current current work} is cancelled
   */
  public Permit acquire(Object key) {
    return acquire(key, 1);
  }

  /** Like {@link #acquire(Object)}. A weight above an owner's share takes that whole share. */
  public Permit acquire(Object key, long requestedWeight) {
    int weight =
        Math.clamp(requestedWeight, 1, Math.min(limits.running(), limits.runningPerOwner()));
    Waiter waiter;
    synchronized (this) {
      Permit permit = poll(key, weight);
      if (permit != null) {
        return permit;
      }
      waiter = enqueue(owners.computeIfAbsent(key, Owner::new), weight);
    }
    Cancellation cancellation = Cancellation.current();
    boolean isInterrupted = !await(waiter, cancellation);
    synchronized (this) {
      if (waiter.permit != null) {
        return waiter.permit;
      }
      if (waiter.isDisplaced) {
        throw rejection(true);
      }
      dequeue(waiter);
      grantToWaiters(); // lighter ones may fit
      if (isInterrupted) {
        throw Cancellation.cancelledException();
      }
      cancellation.throwIfCancelled();
      throw rejection(exceedsShare(waiter.owner, weight));
    }
  }

  public synchronized int running() {
    return running;
  }

  public synchronized int waiting() {
    return waiting;
  }

  /** Returns false if the thread was interrupted. */
  private boolean await(Waiter waiter, Cancellation cancellation) {
    Runnable listener = waiter.wakeUp::countDown;
    cancellation.addListener(listener);
    try {
      if (!cancellation.isCancelled()) {
        long nanos = Math.min(limits.maxWait().toNanos(), cancellation.remainingNanos());
        var _ = waiter.wakeUp.await(nanos, TimeUnit.NANOSECONDS);
      }
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      cancellation.removeListener(listener);
    }
  }

  private Waiter enqueue(Owner owner, int weight) {
    int own = queueLength(owner);
    boolean isOverShare = own >= limits.waitingPerOwner();
    if (isOverShare || (waiting >= limits.waiting() && !displaceLongerThan(own + 1))) {
      forgetIfUnused(owner);
      throw rejection(exceedsShare(owner, weight) || (isOverShare && own > 0));
    }
    Waiter waiter = new Waiter(owner, weight);
    queues.computeIfAbsent(owner, _ -> new ArrayDeque<>()).add(waiter);
    waiting++;
    return waiter;
  }

  private boolean displaceLongerThan(int length) {
    Deque<Waiter> longest = null;
    for (Deque<Waiter> queue : queues.values()) {
      if (queue.size() > (longest == null ? length : longest.size())) {
        longest = queue;
      }
    }
    if (longest == null) {
      return false;
    }
    Waiter newest = longest.getLast();
    dequeue(newest);
    newest.isDisplaced = true;
    newest.wakeUp.countDown();
    return true;
  }

  private void dequeue(Waiter waiter) {
    Deque<Waiter> queue = queues.get(waiter.owner);
    if (queue != null && queue.remove(waiter)) {
      waiting--;
      if (queue.isEmpty()) {
        queues.remove(waiter.owner);
        forgetIfUnused(waiter.owner);
      }
    }
  }

  private Permit grant(Owner owner, int weight) {
    owner.running += weight;
    running += weight;
    return new Permit(owner, weight);
  }

  private void release(Owner owner, int weight) {
    owner.running -= weight;
    running -= weight;
    forgetIfUnused(owner);
    grantToWaiters();
  }

  private void grantToWaiters() {
    while (waiting > 0) {
      Deque<Waiter> queue = nextQueue();
      if (queue == null || running + queue.getFirst().weight > limits.running()) {
        return;
      }
      Waiter waiter = queue.getFirst();
      waiter.permit = grant(waiter.owner, waiter.weight);
      queues.putLast(waiter.owner, queue);
      dequeue(waiter);
      waiter.wakeUp.countDown();
    }
  }

  private @Nullable Deque<Waiter> nextQueue() {
    Deque<Waiter> next = null;
    for (Deque<Waiter> queue : queues.values()) {
      Waiter first = queue.getFirst();
      if (!exceedsShare(first.owner, first.weight)
          && (next == null || first.owner.running < next.getFirst().owner.running)) {
        next = queue;
      }
    }
    return next;
  }

  private void forgetIfUnused(Owner owner) {
    if (owner.running == 0 && !queues.containsKey(owner)) {
      owners.remove(owner.key);
    }
  }

  private int queueLength(Owner owner) {
    Deque<Waiter> queue = queues.get(owner);
    return queue == null ? 0 : queue.size();
  }

  private boolean exceedsShare(Owner owner, int weight) {
    return owner.running + weight > limits.runningPerOwner();
  }

  private OverloadException rejection(boolean isOverShare) {
    return isOverShare
        ? new OverloadException(
            Reason.OVER_SHARE,
            "You have too many " + pluralName + " in progress. Wait for one to finish.")
        : new OverloadException(
            Reason.FULL, "The server is handling too many " + pluralName + ". Try again later.");
  }
}
