package io.kodama.feature.requests;

import static io.kodama.core.rest.Permission.READ;

import io.kodama.core.api.MessageList;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Part;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import java.util.List;
import java.util.Map;

/** Lists the requests of the caller and of a room. */
record RequestListRoutes(RequestListStore store, MessageChangeStore changes, RoomAccess access)
    implements Routes {

  private static final int MAX_LISTED = 200;

  record RequestList(List<Message> owed, List<Message> awaited, boolean hasMore) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/requests", READ, this::listOwn),
        Endpoint.of("GET", "/rooms/:room_id/requests", READ, this::listInRoom));
  }

  @Override
  public List<Part> parts() {
    return List.of(new Part(Part.Host.USER_STATE, "requests", "/requests", Map.of()));
  }

  private ApiResponse listOwn(ApiRequest request) {
    RequestListStore.OpenRequests open = store.listOpen(request.userId(), MAX_LISTED);
    MessageList owed = MessageList.of(open.owed(), request.viewer(), changes);
    MessageList awaited = MessageList.of(open.awaited(), request.viewer(), changes);
    return ApiResponse.ok(
        new RequestList(
            owed.messages(),
            awaited.messages(),
            owed.nextCursor() != null || awaited.nextCursor() != null));
  }

  private ApiResponse listInRoom(ApiRequest request) {
    RoomId room = request.roomInPath();
    access.requireMember(room, request.userId());
    boolean isFinished =
        switch (request.queryText("status")) {
          case null -> false;
          case "open" -> false;
          case "finished" -> true;
          default -> throw ApiException.invalid("status must be open or finished");
        };
    return ApiResponse.ok(
        MessageList.of(
            store.listInRoom(
                room, isFinished, request.queryText("cursor"), request.limit(MAX_LISTED, 50)),
            request.viewer(),
            changes));
  }
}
