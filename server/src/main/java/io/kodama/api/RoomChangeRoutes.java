package io.kodama.api;

import static io.kodama.api.Permission.USER_WRITE;

import io.kodama.message.EventsFrom;
import io.kodama.message.Role;
import io.kodama.message.Room;
import io.kodama.message.RoomId;
import io.kodama.message.RoomType;
import io.kodama.store.RoomStore;
import io.kodama.store.RoomStore.Membership;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the owner and admins of a room do with it: naming, archiving, deleting. */
final class RoomChangeRoutes {

  private final RoomStore rooms;
  private final RoomAccess access;
  private final RoomViews views;
  private final RoomCare care;

  RoomChangeRoutes(RoomStore rooms, RoomAccess access, RoomViews views, RoomCare care) {
    this.rooms = rooms;
    this.access = access;
    this.views = views;
    this.care = care;
  }

  List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("PATCH", "/rooms/:room_id", USER_WRITE, this::change),
        Endpoint.of("DELETE", "/rooms/:room_id", USER_WRITE, this::delete));
  }

  record Change(@Nullable String name, @Nullable Boolean archived, @Nullable String eventsFrom) {}

  private Answer change(Call call) {
    RoomId id = call.roomInPath();
    Membership place = access.administrator(id, call.userId());
    Change change = call.body(Change.class);
    String name = change.name() == null ? null : Fields.roomName(change.name());
    if (change.archived() != null && place.role() != Role.OWNER) {
      throw Problem.notAllowed("only its owner archives a room or brings it back");
    }
    EventsFrom publishers =
        change.eventsFrom() == null ? null : Fields.eventsFrom(change.eventsFrom());
    if (name != null) {
      care.rename(id, name, call.userId());
    }
    if (change.archived() != null) {
      care.archive(id, change.archived(), call.actor());
    }
    if (publishers != null) {
      care.choosePublishers(id, publishers);
    }
    return Answer.ok(views.afterChange(access.member(id, call.userId()), call.person()));
  }

  /** Its owner may; an administrator of the server too, who also ends rooms left without owner. */
  private Answer delete(Call call) {
    RoomId id = call.roomInPath();
    if (call.person().admin()) {
      Room room = rooms.find(id).orElseThrow(RoomAccess::absent);
      if (room.type() == RoomType.DIRECT) {
        access.memberOfChanging(id, call.userId());
      }
    } else if (access.administrator(id, call.userId()).role() != Role.OWNER) {
      throw Problem.notAllowed("only its owner may delete a room");
    }
    care.delete(id, call.actor());
    return Answer.done();
  }
}
