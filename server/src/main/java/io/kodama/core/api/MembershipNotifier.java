package io.kodama.core.api;

import io.kodama.core.delivery.RoomChange;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies a room's members of joins and leaves. Each notified client may refetch the room, so
 * notifications are debounced. The first change is published immediately. Later changes are
 * coalesced during a pause proportional to the member count, so that this process notifies at most
 * 100 members of a room per second. Rooms with more than 1,000 members are skipped, and their
 * members see the change on the next fetch. Thread-safe.
 */
public final class MembershipNotifier {

  static final int MAX_MEMBERS = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger(MembershipNotifier.class);
  private static final Duration PAUSE_PER_MEMBER = Duration.ofMillis(10);

  private final Function<RoomId, Optional<Room>> rooms;
  private final Consumer<RoomChange> publisher;
  private final Executor virtualThreads;
  private final Sleeper sleeper;

  /** Rooms that are in their pause, mapped to whether another change has occurred since. */
  private final ConcurrentMap<RoomId, Boolean> pending = new ConcurrentHashMap<>();

  /** Sleeps; replaceable in tests. */
  public interface Sleeper {
    void sleep(Duration time) throws InterruptedException;
  }

  public MembershipNotifier(
      Function<RoomId, Optional<Room>> rooms,
      Consumer<RoomChange> publisher,
      Executor virtualThreads,
      Sleeper sleeper) {
    this.rooms = rooms;
    this.publisher = publisher;
    this.virtualThreads = virtualThreads;
    this.sleeper = sleeper;
  }

  /** Records that a user joined or left. */
  public void membersChanged(RoomId room) {
    if (pending.put(room, true) == null) {
      virtualThreads.execute(() -> publishUntilIdle(room));
    }
  }

  private void publishUntilIdle(RoomId room) {
    try {
      do {
        pending.put(room, false);
        sleeper.sleep(PAUSE_PER_MEMBER.multipliedBy(publish(room)));
      } while (!pending.remove(room, false));
    } catch (InterruptedException e) {
      pending.remove(room);
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      pending.remove(room);
      LOG.atWarn()
          .addKeyValue("roomId", room)
          .log("Failed to notify members of a membership change: {}", e.toString());
    }
  }

  /** Publishes the room's current state and returns the number of members notified. */
  private int publish(RoomId id) {
    Optional<Room> room = rooms.apply(id).filter(found -> found.membersCount() <= MAX_MEMBERS);
    room.ifPresent(found -> publisher.accept(new RoomChange.Updated(found)));
    return room.map(Room::membersCount).orElse(0);
  }
}
