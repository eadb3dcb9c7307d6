package io.kodama.core.gateway.rooms;

import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.store.RoomStore;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the typing indicators of all gateways through each room's {@link TypingLimiter}. */
public record TypingDispatcher(RoomFeeds feeds, RoomStore rooms, Executor virtualThreads) {

  private static final Logger LOG = LoggerFactory.getLogger(TypingDispatcher.class);

  /** Does not block. */
  public void dispatch(RoomSignal.Typing typing) {
    RoomFeed feed = feeds.find(typing.roomId());
    if (feed == null) {
      return;
    }
    TypingLimiter limiter = feed.typing();
    if (limiter == null) {
      limiter = feed.initTyping(new TypingLimiter(new LimitedRoom(typing.roomId())));
    }
    limiter.accept(typing.userId(), typing.isTyping(), System.nanoTime());
  }

  /** Call when the number of a room's members may have changed. */
  public void onRoomChange(RoomId room) {
    RoomFeed feed = feeds.find(room);
    TypingLimiter limiter = feed == null ? null : feed.typing();
    if (limiter != null) {
      limiter.invalidateSize();
    }
  }

  private final class LimitedRoom implements TypingLimiter.Room {
    private final RoomId room;

    LimitedRoom(RoomId room) {
      this.room = room;
    }

    @Override
    public void forward(UserId user, boolean isTyping) {
      feeds.broadcast(room, true, () -> ActivityFrame.typing(room, user, isTyping));
    }

    @Override
    public void loadSize(TypingLimiter limiter) {
      virtualThreads.execute(() -> limiter.onSize(countMembers(), System.nanoTime()));
    }

    /** Returns 0 after a failure, which lifts the limit until the next lookup. */
    private int countMembers() {
      try {
        return rooms.find(room).map(Room::membersCount).orElse(0);
      } catch (RuntimeException e) {
        LOG.debug("Failed to read the size of room {}: {}", room, e.toString());
        return 0;
      }
    }
  }
}
