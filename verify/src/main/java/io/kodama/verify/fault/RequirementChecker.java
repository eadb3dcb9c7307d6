package io.kodama.verify.fault;

import io.kodama.local.ClusterComponent;
import io.kodama.local.LocalCluster;
import io.kodama.verify.workload.AccessProbe;
import io.kodama.verify.workload.Canaries;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Checks the {@link Requirement} of each isolated fault, and collects the failures. Blocking. */
public final class RequirementChecker {

  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private final LocalCluster cluster;
  private final Canaries canaries;
  private final AccessProbe access;
  private final Consumer<String> progress;
  private final List<String> failures = new CopyOnWriteArrayList<>();

  public RequirementChecker(
      LocalCluster cluster, Canaries canaries, AccessProbe access, Consumer<String> progress) {
    this.progress = progress;
    this.cluster = cluster;
    this.canaries = canaries;
    this.access = access;
  }

  /** Includes any report of lost messages, because no fault makes the broker drop one. */
  public List<String> failures() {
    Stream<String> alarms =
        cluster.servers().stream()
            .filter(
                server ->
                    server.tail(Integer.MAX_VALUE).contains("left RabbitMQ without being stored"))
            .map(server -> server.name() + " reported lost messages");
    return Stream.concat(failures.stream(), alarms).toList();
  }

  void checkDuring(FaultKind kind, Requirement requirement) {
    if (requirement == Requirement.ACCESS_CHANGES_APPLY) {
      access.findFailure(LIMIT).ifPresent(failure -> fail(kind, failure));
    } else if (requirement == Requirement.STAYS_AVAILABLE
        && canaries.awaitRecovery(LIMIT).isEmpty()) {
      fail(kind, "the chat did not respond");
    }
  }

  /** Call as soon as the recovery has been measured. */
  void checkAfter(FaultKind kind, Requirement requirement, Optional<Duration> recovery) {
    if (requirement != Requirement.RECONNECTS) {
      return;
    }
    Duration remaining = LIMIT.minus(recovery.orElse(LIMIT));
    if (!remaining.isPositive()) {
      fail(kind, "messages did not flow again");
      return;
    }
    long deadline = System.nanoTime() + remaining.toNanos();
    for (ClusterComponent server : cluster.servers()) {
      while (!server.isReady()) {
        if (System.nanoTime() - deadline > 0) {
          fail(kind, server.name() + " was not ready");
          return;
        }
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      }
    }
  }

  /** A requirement that could not be checked must not count as met. */
  void reportNotInjected(FaultKind kind, Requirement requirement, String reason) {
    if (requirement != Requirement.NONE) {
      failures.add(kind.flag() + " could not be injected: " + reason);
    }
  }

  private void fail(FaultKind kind, String failure) {
    String line = "%s: %s within %d s".formatted(kind.flag(), failure, LIMIT.toSeconds());
    progress.accept("FAILED " + line);
    failures.add(line);
  }
}
