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
 * Has a room's members hear that somebody came or went. Whoever hears it may ask for the room anew,
 * so it must not become a storm: a room is told of at once, and what happens meanwhile together
 * after a pause that grows with its members, so that no more than a hundred of them are told each
 * second by this process. Rooms of more than 1,000 are not told; their members see it when they
 * next ask. Any thread.
 */
public final class RoomNews {

  static final int MOST_MEMBERS = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger(RoomNews.class);
  private static final Duration PAUSE_FOR_EACH = Duration.ofMillis(10);

  private final Function<RoomId, Optional<Room>> rooms;
  private final Consumer<RoomChange> announcements;
  private final Executor virtualThreads;
  private final Pause pause;

  /** Rooms told of lately, and whether something has happened since. */
  private final ConcurrentMap<RoomId, Boolean> pausing = new ConcurrentHashMap<>();

  /** Lets time pass. */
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

  /** Somebody joined or left. */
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

  /** How many members were told. */
  private int told(RoomId id) {
    Optional<Room> room = rooms.apply(id).filter(found -> found.membersCount() <= MOST_MEMBERS);
    room.ifPresent(found -> announcements.accept(new RoomChange.Updated(found)));
    return room.map(Room::membersCount).orElse(0);
  }
}
