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
public final class RoomNews {

  static final int MOST_MEMBERS = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger(RoomNews.class);
  private static final Duration PAUSE_FOR_EACH = Duration.ofMillis(10);

  private final Function<RoomId, Optional<Room>> rooms;
  private final Consumer<RoomChange> announcements;
  private final Executor virtualThreads;
  private final Pause pause;

  /** Rooms that are in their pause, mapped to whether another change has occurred since. */
  private final ConcurrentMap<RoomId, Boolean> pausing = new ConcurrentHashMap<>();

  /** Sleeps; replaceable in tests. */
  public interface Pause {
    void last(Duration time) throws InterruptedException;
  }

  public RoomNews(
      Function<RoomId, Optional<Room>> rooms,
      Consumer<RoomChange> announcements,
      Executor virtualThreads,
      Pause pause) {
    this.rooms = rooms;
    this.announcements = announcements;
    this.virtualThreads = virtualThreads;
    this.pause = pause;
  }

  /** Records that a user joined or left. */
  public void membersChanged(RoomId room) {
    if (pausing.put(room, true) == null) {
      virtualThreads.execute(() -> tell(room));
    }
  }

  private void tell(RoomId room) {
    try {
      do {
        pausing.put(room, false);
        pause.last(PAUSE_FOR_EACH.multipliedBy(told(room)));
      } while (!pausing.remove(room, false));
    } catch (InterruptedException e) {
      pausing.remove(room);
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      pausing.remove(room);
      LOG.atWarn()
          .addKeyValue("roomId", room)
          .log("members were not told who came or went: {}", e.toString());
    }
  }

  /** Publishes the room's current state and returns the number of members notified. */
  private int told(RoomId id) {
    Optional<Room> room = rooms.apply(id).filter(found -> found.membersCount() <= MOST_MEMBERS);
    room.ifPresent(found -> announcements.accept(new RoomChange.Updated(found)));
    return room.map(Room::membersCount).orElse(0);
  }
}
