package io.kodama.verify.fault;

import io.kodama.local.ClusterComponent;
import io.kodama.local.LocalClusterException;
import io.kodama.verify.fault.FaultSchedule.ScheduledFault;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.EventLog;
import io.kodama.verify.workload.Canaries;
import io.kodama.verify.workload.RecoveryTime;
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
public final class FaultInjector {

  private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(90);

  /** The pause between two faults that must be independent. */
  private static final Duration PAUSE_BETWEEN_FAULTS = Duration.ofSeconds(3);

  private final FaultEnvironment environment;
  private final EventLog journal;
  private final Canaries canaries;
  private final RequirementChecker requirements;
  private final Consumer<String> progress;
  private final Map<String, ReentrantLock> nodeLocks = new ConcurrentHashMap<>();
  private final List<FaultResult> results = new CopyOnWriteArrayList<>();
  private final long start = System.nanoTime();

  public FaultInjector(
      FaultEnvironment environment,
      EventLog journal,
      Canaries canaries,
      RequirementChecker requirements,
      Consumer<String> progress) {
    this.environment = environment;
    this.journal = journal;
    this.canaries = canaries;
    this.requirements = requirements;
    this.progress = progress;
  }

  /**
   * Runs the faults one at a time, ignoring their start times. No fault starts after the time
   * limit.
   *
   * @param checksAllRequirements whether faults with a requirement are exempt from the limit
   */
  public void runSequentially(
      FaultSchedule schedule, Duration timeLimit, boolean checksAllRequirements) {
    for (ScheduledFault scheduled : schedule.faults()) {
      Requirement requirement = scheduled.fault().requirement();
      if ((checksAllRequirements && requirement != Requirement.NONE)
          || now().plus(PAUSE_BETWEEN_FAULTS).compareTo(timeLimit) <= 0) {
        LockSupport.parkNanos(PAUSE_BETWEEN_FAULTS.toNanos());
        runFault(scheduled, requirement);
      } else if (requirement != Requirement.NONE) {
        progress.accept(
            scheduled.kind().flag() + ": the run is too short to check its requirement");
      }
    }
  }

  /**
   * Starts each fault at its scheduled time, measured from now. Returns when the last one has
   * ended.
   */
  public void runConcurrently(FaultSchedule schedule) throws InterruptedException {
    Duration began = now();
    List<Thread> threads = new ArrayList<>();
    for (ScheduledFault scheduled : schedule.faults()) {
      Duration wait = scheduled.at().plus(began).minus(now());
      LockSupport.parkNanos(Math.max(0, wait.toNanos()));
      threads.add(
          Thread.ofVirtual().name(scheduled.kind().flag()).start(() -> runExclusively(scheduled)));
    }
    for (Thread thread : threads) {
      thread.join();
    }
  }

  /** Returns the results of all faults so far. */
  public List<FaultResult> results() {
    return List.copyOf(results);
  }

  private Duration now() {
    return Duration.ofNanos(System.nanoTime() - start);
  }

  /** Waits until no other fault affects its nodes, and then runs the fault. */
  private void runExclusively(ScheduledFault scheduled) {
    List<ReentrantLock> locks =
        scheduled.fault().affectedNodes().stream()
            .sorted()
            .map(node -> nodeLocks.computeIfAbsent(node, any -> new ReentrantLock()))
            .toList();
    locks.forEach(ReentrantLock::lock);
    try {
      runFault(scheduled, Requirement.NONE); // Another fault could delay the cluster.
    } finally {
      locks.reversed().forEach(ReentrantLock::unlock);
    }
  }

  private void runFault(ScheduledFault scheduled, Requirement requirement) {
    Fault fault = scheduled.fault();
    String flag = scheduled.kind().flag();
    Duration began = now();
    progress.accept("%s: %s".formatted(flag, fault.target()));
    journal.write(at -> new Event.Fault(at, flag, fault.target(), true));
    String problem = "";
    Optional<RecoveryTime> recovery = Optional.empty();
    Optional<CompletableFuture<Duration>> restart = Optional.empty();
    try {
      fault.inject(environment);
      LockSupport.parkNanos(fault.duration().toNanos());
      requirements.checkDuring(scheduled.kind(), requirement);
      fault.heal(environment);
      Duration healed = now();
      journal.write(at -> new Event.Fault(at, flag, fault.target(), false));
      if (fault.measuresRecoveryFromStart()) {
        restart = Optional.of(measureRestart(fault, began));
      }
      Duration before = fault.measuresRecoveryFromStart() ? healed.minus(began) : Duration.ZERO;
      recovery = canaries.awaitRecovery(RECOVERY_TIMEOUT).map(found -> found.since(before));
      requirements.checkAfter(scheduled.kind(), requirement, recovery.map(RecoveryTime::total));
      fault.cleanUp(environment);
    } catch (LocalClusterException e) {
      problem =
          String.valueOf(e.getMessage()).lines().findFirst().orElse("").replaceAll("; see .*", "");
      requirements.reportNotInjected(scheduled.kind(), requirement, problem);
      undo(fault);
    }
    Duration ended = now();
    progress.accept(
        "%s: %s, %s"
            .formatted(
                flag,
                fault.target(),
                recovery
                    .map(RecoveryTime::toString)
                    .orElse(problem.isEmpty() ? "NO FLOW" : problem)));
    Optional<Duration> restartTime = restart.map(CompletableFuture::join);
    awaitNodes(fault);
    results.add(
        new FaultResult(
            scheduled.kind(),
            fault.target(),
            began,
            ended,
            recovery.map(RecoveryTime::total),
            restartTime,
            problem));
  }

  /** Measures the time from the given point until all killed nodes respond again. */
  private CompletableFuture<Duration> measureRestart(Fault fault, Duration since) {
    return CompletableFuture.supplyAsync(
        () -> {
          awaitNodes(fault);
          return now().minus(since);
        },
        Thread::startVirtualThread);
  }

  private void undo(Fault fault) {
    try {
      fault.heal(environment);
      fault.cleanUp(environment);
    } catch (LocalClusterException e) {
      progress.accept("failed to undo the fault: " + e.getMessage());
    }
  }

  /** Restarts the affected nodes, so that the next fault starts from a healthy cluster. */
  private void awaitNodes(Fault fault) {
    for (ClusterComponent node : environment.cluster().components()) {
      if (fault.affectedNodes().contains(node.name())) {
        try {
          node.start();
        } catch (LocalClusterException e) {
          progress.accept(node.name() + " did not restart: " + e.getMessage());
        }
      }
    }
  }
}
