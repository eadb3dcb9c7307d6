package io.kodama.feature.rooms;

import static io.kodama.core.rest.Permission.READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Part;
import io.kodama.core.rest.Routes;
import io.kodama.core.room.RoomCache;
import io.kodama.core.store.RoomEvent;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.RoomVersion;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.HeapShare;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Lists a room's events: joins, leaves and renames. */
record RoomEventRoutes(RoomStore rooms, RoomAccess access, RoomCache<List<RoomEvent>> cache)
    implements Routes {
  private static final int BYTES_PER_EVENT = 200;

  RoomEventRoutes(RoomStore rooms, RoomAccess access) {
    this(
        rooms,
        access,
        new RoomCache<>(
            HeapShare.ROOM_EVENT_CACHE,
            rooms,
            RoomVersion::stateRev,
            events -> events.size() * BYTES_PER_EVENT));
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.of("GET", "/rooms/:room_id/events", READ, this::list));
  }

  @Override
  public List<Part> parts() {
    return List.of(new Part(Part.Host.HISTORY, "events", "/rooms/:room_id/events"));
  }

  /** Events are ordered oldest first, like messages. */
  record Page(List<EventView> events, boolean hasMore) {}

  record EventView(
      long number,
      long afterSeq,
      RoomEvent.Kind kind,
      UserId userId,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable UserId byUserId,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String name,
      Instant timestamp) {

    static EventView of(RoomEvent event) {
      return new EventView(
          event.number(),
          event.afterSeq(),
          event.kind(),
          event.userId(),
          event.byUserId(),
          event.name(),
          event.timestamp());
    }
  }

  private ApiResponse list(ApiRequest request) {
    RoomId room = request.roomInPath();
    long from = Objects.requireNonNullElse(request.queryNumber("from_seq"), 0L);
    long to = Objects.requireNonNullElse(request.queryNumber("to_seq"), Long.MAX_VALUE);
    int limit = request.limit(RoomEvent.MAX_RETAINED, 100);
    List<RoomEvent> newest =
        cache.get(
            access.requireMember(room, request.userId()),
            List.of(from, to, limit),
            () -> rooms.listEvents(room, from, to, limit + 1));
    boolean hasMore = newest.size() > limit;
    List<EventView> events = newest.stream().limit(limit).map(EventView::of).toList().reversed();
    return ApiResponse.ok(new Page(events, hasMore));
  }
}
