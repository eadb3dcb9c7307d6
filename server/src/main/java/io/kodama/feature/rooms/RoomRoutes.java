package io.kodama.feature.rooms;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomViews;
import io.kodama.core.api.RoomViews.RoomView;
import io.kodama.core.audit.Action;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.IncludedParts;
import io.kodama.core.rest.Part;
import io.kodama.core.rest.PartRegistry;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.RoomStore.CreateResult;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Creates and lists the caller's rooms. */
public record RoomRoutes(
    RoomAccess access,
    RoomViews views,
    PartRegistry registry,
    RoomCreator creator,
    BiConsumer<UserId, RoomId> botConversationOpened)
    implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/rooms", USER_WRITE, this::create).audited(Action.ROOM_CREATED),
        Endpoint.of("GET", "/rooms", READ, this::list),
        Endpoint.of("GET", Part.OF_ROOM, READ, this::get));
  }

  public record CreateRoomRequest(
      @Nullable String roomType,
      @Nullable String name,
      @Nullable List<@Nullable String> memberIds,
      @Nullable Boolean unique,
      @Nullable Boolean equalRights) {}

  record Page(
      List<RoomView> rooms,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor) {}

  private ApiResponse create(ApiRequest request) {
    CreateRoomRequest body = request.body(CreateRoomRequest.class);
    RoomType type = RequestFields.roomType(body.roomType());
    String name = RequestFields.roomName(body.name(), type);
    Set<UserId> members = RequestFields.users(body.memberIds(), "member_ids");
    UserId caller = request.userId();
    boolean namesCaller = members.remove(caller);
    boolean equalRights = Boolean.TRUE.equals(body.equalRights());
    if (equalRights && (type != RoomType.GROUP || name != null)) {
      throw ApiException.invalid("equal_rights needs a group without a name")
          .withField("equal_rights");
    }
    boolean unique = equalRights || Boolean.TRUE.equals(body.unique());
    List<UserId> others = List.copyOf(members);
    CreateResult created;
    if (type != RoomType.DIRECT) {
      created =
          unique && (type == RoomType.CHANNEL || name == null)
              ? creator.getOrCreate(request.requireUser(), type, name, others, equalRights)
              : creator.create(request.requireUser(), type, name, others);
    } else if (others.size() == 1) {
      created = creator.openDirect(caller, others.getFirst());
    } else if (unique && namesCaller && others.isEmpty()) {
      created = creator.openNotes(caller);
    } else {
      throw ApiException.invalid(
          "member_ids must contain exactly one other user for a direct room");
    }
    return switch (created) {
      case CreateResult.New(Room room, _) -> ApiResponse.created(open(request, room));
      case CreateResult.Existing _ when type == RoomType.CHANNEL ->
          throw ApiException.of(
              ApiException.Code.TAKEN,
              "A channel with this name exists. Join it or choose another name.");
      case CreateResult.Existing(Room room) -> ApiResponse.ok(open(request, room));
      case CreateResult.UnknownUsers(List<UserId> unknown) -> throw unknownUsers(unknown);
    };
  }

  private RoomView open(ApiRequest request, Room room) {
    RoomView view =
        views.find(request.viewer(), room.roomId(), null).orElseThrow(RoomAccess::notFound);
    if (view.peer() != null && view.peer().profile().bot()) {
      botConversationOpened.accept(request.userId(), room.roomId());
    }
    return view;
  }

  private static ApiException unknownUsers(List<UserId> users) {
    return ApiException.invalid(
        "member_ids contains users that do not exist: "
            + users.subList(0, Math.min(10, users.size())));
  }

  private ApiResponse list(ApiRequest request) {
    String text = request.queryText("query");
    Slice<RoomView> slice =
        views.list(
            request.viewer(),
            text == null ? "" : text,
            request.queryText("cursor"),
            request.limit(500, 100));
    return ApiResponse.ok(new Page(slice.items(), slice.nextCursor()));
  }

  private ApiResponse get(ApiRequest request) {
    RoomId id = request.roomInPath();
    IncludedParts parts = registry.select(Part.OF_ROOM, request);
    RoomView room =
        views
            .find(request.viewer(), id, null)
            .orElseGet(() -> views.ofChannel(access.requireChannel(id, request.userId())));
    return parts.isEmpty() ? ApiResponse.ok(room) : parts.addTo(room);
  }
}
