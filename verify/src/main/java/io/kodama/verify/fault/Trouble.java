package io.kodama.verify.fault;

import io.kodama.local.LocalFailure;
import io.kodama.local.Part;
import io.kodama.verify.fault.Schedule.Planned;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.Journal;
import io.kodama.verify.people.Canaries;
import io.kodama.verify.people.Recovery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Executes a fault schedule. Each fault runs on a separate thread, and no two faults affect the
 * same node at once. After each fault, measures the time until messages flow again.
 */
public final class Trouble {

  private static final Duration PATIENCE = Duration.ofSeconds(90);

  /** The pause between two faults that must be independent. */
  private static final Duration REST = Duration.ofSeconds(3);

  private final Site site;
  private final Journal journal;
  private final Canaries canaries;
  private final Consumer<String> progress;
  private final Map<String, ReentrantLock> busy = new ConcurrentHashMap<>();
  private final List<Outcome> outcomes = new CopyOnWriteArrayList<>();
  private final long start = System.nanoTime();

  public Trouble(Site site, Journal journal, Canaries canaries, Consumer<String> progress) {
    this.site = site;
    this.journal = journal;
    this.canaries = canaries;
    this.progress = progress;
  }

  /**
   * Runs the faults one at a time, ignoring their start times. No fault starts after the given
   * duration.
   */
  public void oneByOne(Schedule schedule, Duration atMost) {
    for (Planned planned : schedule.faults()) {
      LockSupport.parkNanos(REST.toNanos());
      if (now().compareTo(atMost) > 0) {
        return;
      }
      alone(planned);
    }
  }

  /**
   * Starts each fault at its scheduled time, measured from now. Returns when the last one has
   * ended.
   */
  public void together(Schedule schedule) throws InterruptedException {
    Duration began = now();
    List<Thread> threads = new ArrayList<>();
    for (Planned planned : schedule.faults()) {
      Duration wait = planned.at().plus(began).minus(now());
      LockSupport.parkNanos(Math.max(0, wait.toNanos()));
      threads.add(Thread.ofVirtual().name(planned.kind().flag()).start(() -> alone(planned)));
    }
    for (Thread thread : threads) {
      thread.join();
    }
  }

  /** Returns the results of all faults so far. */
  public List<Outcome> outcomes() {
    return List.copyOf(outcomes);
  }

  private Duration now() {
    return Duration.ofNanos(System.nanoTime() - start);
  }

  /** Waits until no other fault affects its nodes, and then runs the fault. */
  private void alone(Planned planned) {
    List<ReentrantLock> locks =
        planned.fault().touches().stream()
            .sorted()
            .map(part -> busy.computeIfAbsent(part, any -> new ReentrantLock()))
            .toList();
    locks.forEach(ReentrantLock::lock);
    try {
      one(planned);
    } finally {
      locks.reversed().forEach(ReentrantLock::unlock);
    }
  }

  private void one(Planned planned) {
    Fault fault = planned.fault();
    String flag = planned.kind().flag();
    Duration began = now();
    progress.accept("%s: %s".formatted(flag, fault.target()));
    journal.write(at -> new Event.Fault(at, flag, fault.target(), true));
    String problem = "";
    Optional<Recovery> recovery = Optional.empty();
    Optional<CompletableFuture<Duration>> itself = Optional.empty();
    try {
      fault.begin(site);
      LockSupport.parkNanos(fault.lasts().toNanos());
      fault.heal(site);
      Duration healed = now();
      journal.write(at -> new Event.Fault(at, flag, fault.target(), false));
      if (fault.countsFromBeginning()) {
        itself = Optional.of(standsAgain(fault, began));
      }
      Duration before = fault.countsFromBeginning() ? healed.minus(began) : Duration.ZERO;
      recovery = canaries.awaitFlow(PATIENCE).map(found -> found.since(before));
    } catch (LocalFailure e) {
      problem =
          String.valueOf(e.getMessage()).lines().findFirst().orElse("").replaceAll("; see .*", "");
      undo(fault);
    }
    Duration over = now();
    progress.accept(
        "%s: %s, %s"
            .formatted(
                flag,
                fault.target(),
                recovery.map(Recovery::toString).orElse(problem.isEmpty() ? "NO FLOW" : problem)));
    Optional<Duration> needed = itself.map(CompletableFuture::join);
    awaitParts(fault);
    outcomes.add(
        new Outcome(
            planned.kind(),
            fault.target(),
            began,
            over,
            recovery.map(Recovery::whole),
            needed,
            problem));
  }

  /** Measures the time from the given point until all killed nodes respond again. */
  private CompletableFuture<Duration> standsAgain(Fault fault, Duration since) {
    return CompletableFuture.supplyAsync(
        () -> {
          awaitParts(fault);
          return now().minus(since);
        },
        Thread::startVirtualThread);
  }

  private void undo(Fault fault) {
    try {
      fault.heal(site);
    } catch (LocalFailure e) {
      progress.accept("could not be undone: " + e.getMessage());
    }
  }

  /** Restarts the affected nodes, so that the next fault starts from a healthy cluster. */
  private void awaitParts(Fault fault) {
    for (Part part : site.cluster().parts()) {
      if (fault.touches().contains(part.name())) {
        try {
          part.start();
        } catch (LocalFailure e) {
          progress.accept(part.name() + " does not come back: " + e.getMessage());
        }
      }
    }
  }
}
