package io.kodama.feature.rooms;

import static io.kodama.core.rest.Permission.READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.RoomEvent;
import io.kodama.core.store.RoomStore;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists a room's events: joins, leaves and renames. */
public final class EventRoutes implements Routes {

  private final RoomStore rooms;
  private final RoomAccess access;

  public EventRoutes(RoomStore rooms, RoomAccess access) {
    this.rooms = rooms;
    this.access = access;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.of("GET", "/rooms/:room_id/events", READ, this::list));
  }

  /** Events are ordered oldest first, like messages. */
  record Page(List<Event> events, boolean hasMore) {}

  record Event(
      long number,
      long afterSeq,
      RoomEvent.Kind kind,
      UserId userId,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable UserId byUserId,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String name,
      Instant timestamp) {

    static Event of(RoomEvent event) {
      return new Event(
          event.number(),
          event.afterSeq(),
          event.kind(),
          event.userId(),
          event.byUserId(),
          event.name(),
          event.timestamp());
    }
  }

  private Answer list(Call call) {
    RoomId room = call.roomInPath();
    Long from = call.number("from_seq");
    Long to = call.number("to_seq");
    int limit = call.limit(RoomEvent.KEPT, 100);
    access.member(room, call.userId());
    List<RoomEvent> newest =
        rooms.events(room, from == null ? 0 : from, to == null ? Long.MAX_VALUE : to, limit + 1);
    boolean hasMore = newest.size() > limit;
    List<Event> events = newest.stream().limit(limit).map(Event::of).toList().reversed();
    return Answer.ok(new Page(events, hasMore));
  }
}
