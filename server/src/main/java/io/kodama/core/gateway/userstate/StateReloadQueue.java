package io.kodama.core.gateway.userstate;

import io.kodama.core.delivery.StateChange;
import io.kodama.core.gateway.ports.ConnectionIndex;
import io.kodama.core.store.changes.MemberChangeStore;
import io.kodama.model.UserId;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.runtime.ChangeSignal;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Makes all connected clients fetch their state again, after a loss that the change log cannot
 * attribute to users. Each frame causes requests, so one run notifies only a batch. Thread-safe.
 */
final class StateReloadQueue {

  static final Job JOB = Job.delayed("state-reload", Duration.ofSeconds(1));

  private static final int USERS_PER_RUN = 500;

  private final ConnectionIndex<? extends UserConnection> connections;
  private final MemberChangeStore members;
  private final Consumer<StateChange> sender;
  private final ChangeSignal requests = new ChangeSignal();
  private final AtomicBoolean requested = new AtomicBoolean();
  private final Set<UserId> waiting = new LinkedHashSet<>();

  StateReloadQueue(
      ConnectionIndex<? extends UserConnection> connections,
      MemberChangeStore members,
      Consumer<StateChange> sender) {
    this.connections = connections;
    this.members = members;
    this.sender = sender;
  }

  void start(JobRunner jobs, Duration interval) {
    jobs.poll(JOB.withInterval(interval), requests, this::run);
  }

  /** Does not block. */
  void request() {
    requested.set(true);
    requests.signal();
  }

  /** Returns whether another run is needed. */
  private boolean run() {
    if (requested.getAndSet(false)) {
      waiting.addAll(connections.users());
    }
    if (waiting.isEmpty()) {
      return false;
    }
    List<UserId> batch = waiting.stream().limit(USERS_PER_RUN).toList();
    members
        .findSidebarRevs(batch)
        .forEach((user, rev) -> sender.accept(StateChange.ofSidebar(user, rev)));
    for (UserId user : batch) {
      sender.accept(new StateChange(user, StateChange.Topic.ALL, null));
      waiting.remove(user);
    }
    return !waiting.isEmpty();
  }
}
