package io.kodama.feature.rooms;

import static io.kodama.core.rest.Permission.USER_READ;
import static io.kodama.core.rest.Permission.USER_WRITE;
import static io.kodama.core.rest.Permission.WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.Announcements;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomNews;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Added;
import io.kodama.core.store.RoomStore.RoomPosition;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Searches channels, joins channels and leaves rooms. */
public final class ChannelRoutes implements Routes {

  private final RoomStore rooms;
  private final RoomAccess access;
  private final Announcements announcements;
  private final RoomNews news;
  private final InstantSource clock;

  public ChannelRoutes(
      RoomStore rooms,
      RoomAccess access,
      Announcements announcements,
      RoomNews news,
      InstantSource clock) {
    this.rooms = rooms;
    this.access = access;
    this.announcements = announcements;
    this.news = news;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/channels", USER_READ, this::find),
        Endpoint.of("POST", "/rooms/:room_id/join", USER_WRITE, this::join),
        Endpoint.of("POST", "/rooms/:room_id/leave", WRITE, this::leave));
  }

  record Found(List<Channel> channels) {}

  record Channel(
      RoomId roomId,
      RoomType roomType,
      String name,
      int membersCount,
      boolean joined,
      Instant createdAt,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean archived) {

    static Channel of(Room room, boolean joined) {
      String name = room.name();
      return new Channel(
          room.roomId(),
          room.type(),
          name == null ? "" : name,
          room.membersCount(),
          joined,
          room.createdAt(),
          room.archived());
    }
  }

  private Answer find(Call call) {
    String text = call.text("query");
    List<Room> found = rooms.channels(text == null ? "" : text, call.limit(200, 50));
    Set<RoomId> joined = new HashSet<>();
    if (!found.isEmpty()) {
      rooms.positionsOf(call.userId(), found.stream().map(Room::roomId).toList()).stream()
          .map(RoomPosition::roomId)
          .forEach(joined::add);
    }
    return Answer.ok(
        new Found(
            found.stream().map(room -> Channel.of(room, joined.contains(room.roomId()))).toList()));
  }

  private Answer join(Call call) {
    RoomId id = call.roomInPath();
    UserId user = call.userId();
    if (rooms.membership(id, user).isPresent()) {
      return Answer.done();
    }
    access.channel(id);
    Added added = rooms.putMember(id, user, Role.MEMBER, clock.instant());
    if (added == Added.ADDED) {
      rooms
          .find(id)
          .ifPresent(room -> announcements.changed(Announcements.added(room, List.of(user))));
      news.membersChanged(id);
    }
    return Answer.done();
  }

  private Answer leave(Call call) {
    RoomId id = call.roomInPath();
    UserId user = call.userId();
    access.memberOfChanging(id, user);
    announcements.removed(id, user, rooms.removeMember(id, user, clock.instant()));
    news.membersChanged(id);
    return Answer.done();
  }
}
