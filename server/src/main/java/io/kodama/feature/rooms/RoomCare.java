package io.kodama.feature.rooms;

import io.kodama.core.api.Announcements;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomNews;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.rest.Problem;
import io.kodama.core.store.Actor;
import io.kodama.core.store.RoomStore;
import io.kodama.feature.rooms.RoomCareStore.HandedOver;
import io.kodama.model.EventsFrom;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Renames, archives, transfers and deletes rooms, and notifies their members. The caller must have
 * checked permissions. Thread-safe and blocking.
 */
public final class RoomCare {

  private final RoomCareStore store;
  private final RoomStore rooms;
  private final Announcements announcements;
  private final RoomNews news;
  private final InstantSource clock;

  public RoomCare(
      RoomCareStore store,
      RoomStore rooms,
      Announcements announcements,
      RoomNews news,
      InstantSource clock) {
    this.store = store;
    this.rooms = rooms;
    this.announcements = announcements;
    this.news = news;
    this.clock = clock;
  }

  public void rename(RoomId room, String name, UserId by) {
    rooms.rename(room, name, by, clock.instant());
    tell(room);
  }

  /** Archives a room, which makes it read-only, or unarchives it. */
  void archive(RoomId room, boolean archived, Actor by) {
    if (store.archive(room, archived, by, clock.instant())) {
      tell(room);
    }
  }

  void choosePublishers(RoomId room, EventsFrom from) {
    if (rooms.choosePublishers(room, from)) {
      tell(room);
    }
  }

  private void tell(RoomId room) {
    rooms.find(room).ifPresent(found -> announcements.changed(new RoomChange.Updated(found)));
  }

  void handOver(RoomId room, UserId to, Actor by) {
    switch (store.handOver(room, to, by, clock.instant())) {
      case HandedOver.Done(Optional<UserId> before, boolean joined) -> {
        List<RoomChange> changes = new ArrayList<>();
        before.ifPresent(owner -> changes.add(new RoomChange.RoleChanged(room, owner, Role.ADMIN)));
        changes.add(new RoomChange.RoleChanged(room, to, Role.OWNER));
        if (joined) {
          rooms
              .find(room)
              .ifPresent(found -> announcements.changed(Announcements.added(found, List.of(to))));
          news.membersChanged(room);
        }
        announcements.changed(changes);
      }
      case HandedOver.Unchanged() -> {}
      case HandedOver.NotMember() ->
          throw Problem.invalid("a room is given to somebody who is in it, while there is anybody");
      case HandedOver.IsBot() ->
          throw Problem.notAllowed("a bot cannot own a room: choose a person");
      case HandedOver.UnknownUser() -> throw Problem.notFound("user");
      case HandedOver.UnknownRoom() -> throw RoomAccess.absent();
    }
  }

  void delete(RoomId room, Actor by) {
    rooms.delete(room, by, clock.instant());
    announcements.changed(new RoomChange.Deleted(room));
  }
}
