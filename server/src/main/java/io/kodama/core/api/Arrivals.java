package io.kodama.core.api;

import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Removed;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.List;

/** Publishes joins and leaves to the user's own connections and to the other room members. */
public final class Arrivals {

  private final RoomStore rooms;
  private final Announcements announcements;
  private final RoomNews news;

  public Arrivals(RoomStore rooms, Announcements announcements, RoomNews news) {
    this.rooms = rooms;
    this.announcements = announcements;
    this.news = news;
  }

  public void tell(UserId user, List<RoomId> joined) {
    for (RoomId id : joined) {
      rooms
          .find(id)
          .ifPresent(room -> announcements.changed(Announcements.added(room, List.of(user))));
      news.membersChanged(id);
    }
  }

  public void left(UserId user, RoomId room, Removed outcome) {
    announcements.removed(room, user, outcome);
    news.membersChanged(room);
  }
}
