package io.kodama.feature.rooms;

import static io.kodama.core.rest.Permission.USER_WRITE;

import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomViews;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.model.EventsFrom;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lets the owner and room admins rename, archive and delete a room. */
public final class RoomChangeRoutes implements Routes {

  private final RoomStore rooms;
  private final RoomAccess access;
  private final RoomViews views;
  private final RoomCare care;

  public RoomChangeRoutes(RoomStore rooms, RoomAccess access, RoomViews views, RoomCare care) {
    this.rooms = rooms;
    this.access = access;
    this.views = views;
    this.care = care;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("PATCH", "/rooms/:room_id", USER_WRITE, this::change),
        Endpoint.of("DELETE", "/rooms/:room_id", USER_WRITE, this::delete));
  }

  public record Change(
      @Nullable String name, @Nullable Boolean archived, @Nullable String eventsFrom) {}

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

  /**
   * Deletes a room. Allowed for its owner and for server administrators, who can also delete
   * ownerless rooms.
   */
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
