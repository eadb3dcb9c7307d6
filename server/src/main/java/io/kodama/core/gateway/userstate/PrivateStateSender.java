package io.kodama.core.gateway.userstate;

import io.kodama.core.delivery.StateChange;
import io.kodama.core.delivery.StateChange.Topic;
import io.kodama.core.gateway.ports.ConnectionIndex;
import io.kodama.core.protocol.ProtocolFeature;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.store.changes.MemberChangeStore;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.ChangeLogReader;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends the {@code state} and {@code sidebar} frames, from hints and from the change log.
 *
 * <p>A hint has no value that would identify its entry in the log. It therefore wakes the job,
 * which reads the log and sends one frame for both. The hints of an embedded server have no
 * entries, and are sent at once. Thread-safe.
 */
public final class PrivateStateSender {

  static final Job JOB = Job.delayed("private-state", Duration.ofSeconds(1));

  /** Limits the statements that hints cause, and lets the hints of one request arrive together. */
  private static final Duration HINT_PAUSE = Duration.ofMillis(50);

  /** Further hints are dropped, which leaves their changes to the log. */
  private static final int MAX_HINTS = 100_000;

  /** More changes of one user become one frame for all state. */
  private static final int MAX_FRAMES_PER_USER = 20;

  private static final Map<String, Topic> TOPICS =
      Stream.of(Topic.values())
          .filter(topic -> topic != Topic.ALL)
          .collect(
              Collectors.toUnmodifiableMap(topic -> "state_" + topic.wireName(), topic -> topic));

  private final ConnectionIndex<? extends UserConnection> connections;
  private final MemberChangeStore members;
  private final ChangeLogReader log;
  private final StateReloadQueue reloads;
  private final BlockingQueue<StateChange> hints = new LinkedBlockingQueue<>(MAX_HINTS);
  private volatile Runnable wake = () -> {};
  private volatile boolean isLogged;

  public PrivateStateSender(
      ConnectionIndex<? extends UserConnection> connections, MemberChangeStore members) {
    this.connections = connections;
    this.members = members;
    this.log = members.follow(List.copyOf(TOPICS.keySet()));
    this.reloads = new StateReloadQueue(connections, members, this::send);
  }

  public void start(JobRunner jobs, Duration interval) {
    isLogged = members.logsPrivateState();
    log.skip();
    wake = jobs.poll(JOB.withInterval(interval), log.changes(), this::run)::wake;
    reloads.start(jobs, interval);
  }

  /** Does not block. */
  public void onHint(StateChange change) {
    if (!isLogged) {
      send(change);
    } else if (isConnected(change.userId()) && hints.offer(change)) {
      wake.run();
    }
  }

  /** An embedded server loses hints only if its queue overflows or a hint fails. Does not block. */
  public void onPossibleLoss() {
    if (!isLogged) {
      reloads.request();
    }
  }

  /** Makes all clients fetch their state, after a reader of the log was reset. Does not block. */
  public void reloadAll() {
    reloads.request();
  }

  private boolean isConnected(UserId user) {
    return !connections.ofUser(user).isEmpty();
  }

  /** Returns whether another run is needed. */
  private boolean run() throws InterruptedException {
    if (!hints.isEmpty()) {
      Thread.sleep(HINT_PAUSE);
    }
    log.read(this::sendWithHints);
    return !hints.isEmpty();
  }

  private void sendWithHints(ChangeLogReader.Batch batch) {
    if (batch.isReset()) {
      reloadAll();
    }
    Set<StateChange> changes = new LinkedHashSet<>();
    hints.drainTo(changes);
    for (ChangeLogReader.Entry entry : batch.entries()) {
      if (isConnected(entry.user())) {
        Topic topic = Objects.requireNonNull(TOPICS.get(entry.topic()));
        changes.add(
            new StateChange(
                entry.user(), topic, entry.roomId() == 0 ? null : entry.room(), entry.value()));
      }
    }
    changes.stream().collect(Collectors.groupingBy(StateChange::userId)).forEach(this::sendMerged);
  }

  private void sendMerged(UserId user, List<StateChange> changes) {
    changes.stream()
        .filter(change -> change.topic() == Topic.SIDEBAR)
        .max(Comparator.comparingLong(StateChange::rev))
        .ifPresent(this::send);
    List<StateChange> others =
        changes.stream().filter(change -> change.topic() != Topic.SIDEBAR).toList();
    StateChange all = new StateChange(user, Topic.ALL, null);
    if (others.size() > MAX_FRAMES_PER_USER || others.contains(all)) {
      send(all);
      // This topic also makes the client show a notification.
      others.stream().filter(change -> change.topic() == Topic.REMINDERS).forEach(this::send);
    } else {
      others.forEach(this::send);
    }
  }

  /** A former member may still follow threads, but must not learn of their replies. */
  private void send(StateChange change) {
    RoomId room = change.roomId();
    if (room != null && isConnected(change.userId())) {
      connections.sendToMember(
          room,
          change.userId(),
          connection -> connection.features().contains(ProtocolFeature.STATE),
          ServerFrames.state(change.topic().wireName(), room));
    } else if (room == null) {
      for (UserConnection connection : connections.ofUser(change.userId())) {
        if (change.topic() == Topic.SIDEBAR) {
          connection.sendIfRequested(
              ProtocolFeature.SIDEBAR, () -> ServerFrames.sidebar(change.rev()));
        } else {
          connection.sendIfRequested(
              ProtocolFeature.STATE, () -> ServerFrames.state(change.topic().wireName(), null));
        }
      }
    }
  }
}
