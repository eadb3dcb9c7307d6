package io.kodama.feature.readreceipts;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomViews.UserView;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.MessageStore;
import io.kodama.core.user.ProfileStore;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists the readers of a message. They are current members, so guests may see all of them. */
record ReaderRoutes(
    ReaderStore store, MessageStore messages, ProfileStore profiles, RoomAccess access)
    implements Routes {
  record ReaderList(
      List<UserView> users,
      long count,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/rooms/:room_id/messages/:seq/readers", Permission.READ, this::list));
  }

  private ApiResponse list(ApiRequest request) {
    RoomId room = request.roomInPath();
    long seq = request.seqInPath();
    access.requireMember(room, request.userId());
    ReaderStore.State state = parseState(request.queryText("state"));
    Message message = messages.find(room, seq).orElseThrow(() -> ApiException.notFound("message"));
    ReaderStore.Readers readers =
        store.list(message, state, request.queryText("cursor"), request.limit(200, 50));
    List<UserView> users =
        profiles.findUserProfiles(readers.page().items()).stream()
            .map(UserView::of)
            .sorted(Comparator.comparingLong(user -> -user.userId().value()))
            .toList();
    return ApiResponse.ok(new ReaderList(users, readers.count(), readers.page().nextCursor()));
  }

  private static ReaderStore.State parseState(@Nullable String text) {
    return switch (text == null ? "read" : text) {
      case "read" -> ReaderStore.State.READ;
      case "unread" -> ReaderStore.State.UNREAD;
      case "confirmed" -> ReaderStore.State.CONFIRMED;
      case "unconfirmed" -> ReaderStore.State.UNCONFIRMED;
      default -> throw ApiException.invalid("state must be read, unread, confirmed or unconfirmed");
    };
  }
}
