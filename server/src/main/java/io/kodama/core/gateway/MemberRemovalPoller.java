package io.kodama.core.gateway;

import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Departure;
import io.kodama.platform.jobs.Job;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;

/**
 * Polls the store for users who recently left a room and unsubscribes their connections. A removal
 * hint can be lost undetectably, if the publishing server is cut off from the bus or crashes
 * between its commit and the publish. Runs at most one small query per second.
 */
final class MemberRemovalPoller {

  /**
   * Exceeds both the clock skew between servers and the longest store outage that goes undetected.
   */
  private static final Duration WINDOW = Duration.ofMinutes(2);

  static final Job JOB =
      Job.delayed("member-removals", Duration.ofSeconds(1)).formerly("departures");

  private final ConnectionRegistry connections;
  private final RoomChangeApplier changes;
  private final RoomStore rooms;
  private final InstantSource clock;
  private Set<Departure> handled = Set.of();

  MemberRemovalPoller(
      ConnectionRegistry connections,
      RoomChangeApplier changes,
      RoomStore rooms,
      InstantSource clock) {
    this.connections = connections;
    this.changes = changes;
    this.rooms = rooms;
    this.clock = clock;
  }

  void poll() {
    List<Departure> recent = rooms.listDeparturesSince(clock.instant().minus(WINDOW));
    for (Departure departure : recent) {
      if (!handled.contains(departure) && !connections.ofUser(departure.userId()).isEmpty()) {
        changes.removed(departure.roomId(), List.of(departure.userId()));
      }
    }
    handled = Set.copyOf(recent);
  }
}
