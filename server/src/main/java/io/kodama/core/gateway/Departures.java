package io.kodama.core.gateway;

import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Departure;
import io.kodama.platform.runtime.PeriodicTask;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;

/**
 * Polls the store for users who recently left a room and unsubscribes their connections. A removal
 * hint can be lost undetectably, if the publishing server is cut off from the bus or crashes
 * between its commit and the publish. Runs one small query per second on a virtual thread.
 */
final class Departures implements AutoCloseable {

  /**
   * Exceeds both the clock skew between servers and the longest store outage that goes undetected.
   */
  private static final Duration WINDOW = Duration.ofMinutes(2);

  private final Connections connections;
  private final RoomChanges changes;
  private final RoomStore rooms;
  private final InstantSource clock;
  private final PeriodicTask looking;
  private Set<Departure> known = Set.of();

  Departures(
      Connections connections,
      RoomChanges changes,
      RoomStore rooms,
      InstantSource clock,
      Duration period) {
    this.connections = connections;
    this.changes = changes;
    this.rooms = rooms;
    this.clock = clock;
    this.looking = new PeriodicTask("departures", period, this::look);
  }

  void start() {
    looking.startLater();
  }

  @Override
  public void close() {
    looking.close();
  }

  private void look() {
    List<Departure> lately = rooms.departedSince(clock.instant().minus(WINDOW));
    for (Departure departure : lately) {
      if (!known.contains(departure) && !connections.of(departure.userId()).isEmpty()) {
        changes.removed(departure.roomId(), List.of(departure.userId()));
      }
    }
    known = Set.copyOf(lately);
  }
}
