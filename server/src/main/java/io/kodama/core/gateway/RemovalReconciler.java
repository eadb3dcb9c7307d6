package io.kodama.core.gateway;

import io.kodama.core.delivery.RoomChange;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Departure;
import io.kodama.core.store.changes.ChangedRooms;
import io.kodama.core.store.changes.RoomChangeFeed;
import io.kodama.model.RoomId;
import io.kodama.platform.jobs.Job;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Unsubscribes connections from the rooms that their user has left or that were deleted. The hint
 * of a removal can be lost undetectably, if the publishing server is cut off from the bus or
 * crashes between its commit and the publish. Not thread-safe.
 */
final class RemovalReconciler {

  /** Exceeds the clock skew between servers plus the time that a removal takes to commit. */
  private static final Duration OVERLAP = Duration.ofMinutes(2);

  static final Job JOB =
      Job.delayed("member-removals", Duration.ofSeconds(1)).formerly("departures");

  private final ConnectionRegistry connections;
  private final RoomFeeds feeds;
  private final RoomChangeApplier changes;
  private final RoomStore rooms;
  private final RoomChangeFeed roomChanges;
  private final InstantSource clock;
  private Set<Departure> handled = Set.of();
  private long cursor = RoomChangeFeed.START;
  private Instant lastRun;

  RemovalReconciler(
      ConnectionRegistry connections,
      RoomFeeds feeds,
      RoomChangeApplier changes,
      RoomStore rooms,
      RoomChangeFeed roomChanges,
      InstantSource clock) {
    this.connections = connections;
    this.feeds = feeds;
    this.changes = changes;
    this.rooms = rooms;
    this.roomChanges = roomChanges;
    this.clock = clock;
    this.lastRun = clock.instant();
  }

  void reconcile() {
    Instant now = clock.instant();
    ChangedRooms changed = roomChanges.read(RoomChangeFeed.ACCESS, cursor, feeds::rooms);
    applyDepartures();
    for (RoomId room : changed.deleted(feeds::rooms)) {
      // A room whose feed is newer than the result is missing from it too.
      if (feeds.find(room) != null && rooms.find(room).isEmpty()) {
        changes.apply(new RoomChange.Deleted(room));
      }
    }
    if (changed.complete() || !changed.rooms().isEmpty()) {
      verifyWatchers(room -> changed.complete() || changed.rooms().containsKey(room));
    }
    cursor = changed.cursor();
    lastRun = now;
  }

  /** A gateway without members of a channel gets no hint when the channel becomes private. */
  private void verifyWatchers(Predicate<RoomId> hasChanged) {
    for (LoopShard shard : connections.shards()) {
      shard.execute(
          () -> shard.forEach(connection -> connection.verifyWatchedChannels(hasChanged)));
    }
  }

  private void applyDepartures() {
    List<Departure> recent = rooms.listDeparturesSince(lastRun.minus(OVERLAP));
    for (Departure departure : recent) {
      if (!handled.contains(departure) && !connections.ofUser(departure.userId()).isEmpty()) {
        changes.removed(departure.roomId(), List.of(departure.userId()));
      }
    }
    handled = Set.copyOf(recent);
  }
}
