package io.kodama.feature.rooms;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.Announcements;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomViews;
import io.kodama.core.api.RoomViews.RoomView;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Limits;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Created;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.store.RoomStore.RoomSummary;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Creates and lists the caller's rooms. */
public final class RoomRoutes implements Routes {

  private final RoomStore rooms;
  private final RoomAccess access;
  private final RoomViews views;
  private final Announcements announcements;
  private final Limits limits;
  private final LongSupplier ids;
  private final InstantSource clock;

  public RoomRoutes(
      RoomStore rooms,
      RoomAccess access,
      RoomViews views,
      Announcements announcements,
      Limits limits,
      LongSupplier ids,
      InstantSource clock) {
    this.rooms = rooms;
    this.access = access;
    this.views = views;
    this.announcements = announcements;
    this.limits = limits;
    this.ids = ids;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/rooms", USER_WRITE, this::create),
        Endpoint.of("GET", "/rooms", READ, this::list),
        Endpoint.of("GET", "/rooms/:room_id", READ, this::one));
  }

  public record Wanted(
      @Nullable String roomType,
      @Nullable String name,
      @Nullable List<@Nullable String> memberIds) {}

  record Page(
      List<RoomView> rooms,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor) {}

  private Answer create(Call call) {
    Wanted body = call.body(Wanted.class);
    RoomType type = Fields.roomType(body.roomType());
    String name = Fields.roomName(body.name(), type);
    Set<UserId> members = Fields.users(body.memberIds(), "member_ids");
    members.remove(call.userId());
    if (type == RoomType.DIRECT && members.size() != 1) {
      throw Problem.invalid("a direct room takes exactly one other member in member_ids");
    }
    if (type == RoomType.DIRECT) {
      // Returning an existing direct room does not count against the rate limit.
      Optional<Room> standing = rooms.findDirect(call.userId(), members.iterator().next());
      if (standing.isPresent()) {
        return Answer.ok(viewFor(call, standing.get()));
      }
    }
    limits.roomBy(call.userId());
    RoomId id = new RoomId(ids.getAsLong());
    Created created =
        type == RoomType.DIRECT
            ? rooms.direct(id, call.userId(), members.iterator().next(), clock.instant())
            : rooms.create(
                new NewRoom(id, type, name, call.userId(), List.copyOf(members), clock.instant()));
    return switch (created) {
      case Created.New(Room room, List<UserId> all) -> {
        announcements.changed(Announcements.added(room, all));
        yield Answer.created(viewFor(call, room));
      }
      case Created.Existing(Room room) -> Answer.ok(viewFor(call, room));
      case Created.UnknownUsers(List<UserId> unknown) ->
          throw Problem.invalid("member_ids holds users that do not exist: " + first(unknown));
    };
  }

  private RoomView viewFor(Call call, Room room) {
    return views.afterChange(access.member(room.roomId(), call.userId()), call.person());
  }

  private static List<UserId> first(List<UserId> users) {
    return users.subList(0, Math.min(10, users.size()));
  }

  private Answer list(Call call) {
    String text = call.text("query");
    Slice<RoomSummary> slice =
        rooms.roomsOf(
            call.userId(), text == null ? "" : text, call.text("cursor"), call.limit(500, 100));
    return Answer.ok(new Page(views.page(call.userId(), slice.items()), slice.nextCursor()));
  }

  private Answer one(Call call) {
    RoomId id = call.roomInPath();
    Optional<Membership> place = rooms.membership(id, call.userId());
    return Answer.ok(
        place.isPresent() ? views.of(place.get()) : views.ofChannel(access.channel(id)));
  }
}
