package io.kodama.feature.groups;

import io.kodama.core.api.MembershipPublisher;
import io.kodama.core.delivery.RoomChange;
import io.kodama.model.RoomId;
import io.kodama.platform.runtime.PeriodicTask;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Adds group members to the groups' rooms, removes former members, and publishes the changes to the
 * gateways. Thread-safe; at most one thread of a process works on the queue.
 */
final class RoomSync implements AutoCloseable {

  /** Finds the changes of commands and of processes that stopped before applying their own. */
  private static final Duration POLL_PERIOD = Duration.ofSeconds(2);

  private final PeriodicTask poller = new PeriodicTask("group-rooms", POLL_PERIOD, this::drain);
  private final ReentrantLock running = new ReentrantLock();
  private final AtomicBoolean waiting = new AtomicBoolean();
  private final RoomSyncStore store;
  private final MembershipPublisher memberships;
  private final InstantSource clock;
  private volatile boolean closed;

  RoomSync(RoomSyncStore store, MembershipPublisher memberships, InstantSource clock) {
    this.store = store;
    this.memberships = memberships;
    this.clock = clock;
  }

  void startPolling() {
    poller.startDelayed();
  }

  /** Processes the queue in the background. */
  void wake() {
    if (waiting.compareAndSet(false, true)) {
      Thread.ofVirtual().name("group-rooms").start(this::drain);
    }
  }

  private void drain() {
    running.lock();
    try {
      waiting.set(false);
      Optional<RoomId> room = store.nextRoom(0);
      while (room.isPresent() && !closed) {
        publish(room.get(), store.applyBatch(room.get(), clock.instant()));
        room = store.nextRoom(room.get().value());
      }
    } catch (RuntimeException e) {
      poller.failed(e);
    } finally {
      running.unlock();
    }
  }

  private void publish(RoomId id, RoomSyncStore.Batch batch) {
    List<RoomChange> changes = new ArrayList<>();
    if (!batch.removed().isEmpty()) {
      changes.add(new RoomChange.MembersRemoved(id, batch.removed()));
    }
    if (!batch.added().isEmpty()) {
      memberships
          .rooms()
          .find(id)
          .ifPresent(room -> changes.add(new RoomChange.MembersAdded(room, batch.added())));
    }
    if (!changes.isEmpty()) {
      memberships.publisher().publish(changes);
      memberships.membershipNotifier().membersChanged(id);
    }
  }

  @Override
  public void close() {
    closed = true;
    poller.close();
  }
}
