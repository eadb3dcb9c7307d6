package io.kodama.feature.pins;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.WRITE;

import io.kodama.core.api.MessageChangeRoutes;
import io.kodama.core.api.MessageChangeService;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.BatchedList;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Part;
import io.kodama.core.rest.Routes;
import io.kodama.core.room.RoomCache;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.RoomStore.RoomVersion;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.capacity.HeapShare;
import java.util.List;

/** Pins and unpins messages, and lists the pinned messages of a room. */
record PinRoutes(
    MessageChangeStore store,
    MessageChangeService changes,
    RoomAccess access,
    RoomCache<List<Long>> pins)
    implements Routes {
  private static final String PATH = MessageChangeRoutes.MESSAGE_PATH + "/pin";
  private static final int BYTES_PER_PIN = 20;

  PinRoutes(MessageChangeStore store, MessageChangeService changes, RoomAccess access) {
    this(
        store,
        changes,
        access,
        new RoomCache<>(
            HeapShare.PIN_CACHE,
            access.rooms(),
            RoomVersion::ofChanges,
            seqs -> seqs.size() * BYTES_PER_PIN));
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("PUT", PATH, WRITE, request -> pin(request, true))
            .notAudited(Exemption.CONVERSATION),
        Endpoint.of("DELETE", PATH, WRITE, request -> pin(request, false))
            .notAudited(Exemption.CONVERSATION),
        Endpoint.of("GET", "/rooms/:room_id/pins", READ, this::listPins));
  }

  @Override
  public List<Part> parts() {
    return List.of(new Part(Part.Host.HISTORY, "pins", "/rooms/:room_id/pins"));
  }

  record PinnedMessagesResponse(BatchedList<Message> messages) {}

  private ApiResponse pin(ApiRequest request, boolean pinned) {
    changes.submit(
        access.requireMember(request.roomInPath(), request.userId()),
        request,
        new Change.Pin(pinned));
    return ApiResponse.noContent();
  }

  private ApiResponse listPins(ApiRequest request) {
    RoomId room = request.roomInPath();
    List<Long> seqs =
        pins.get(access.requireReader(request), List.of(), () -> store.listPinned(room));
    BatchedList<Message> pinned =
        new BatchedList<>(
            store.readPinned(room, seqs, MessageFields.CLIENT),
            batch -> store.withOwnReactions(request.viewer(), batch));
    return pinned.respond(new PinnedMessagesResponse(pinned));
  }
}
