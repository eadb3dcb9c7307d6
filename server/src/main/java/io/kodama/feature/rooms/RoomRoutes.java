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
import io.kodama.core.rest.ReadOnlyFields;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.store.RoomStore.CreateResult;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Creates and lists the caller's rooms. */
public record RoomRoutes(
    RoomAccess access,
    RoomViews views,
    PartRegistry registry,
    RoomCreator creator,
    RoomAdminService roomAdmin,
    RetentionField retention,
    BiConsumer<UserId, RoomId> botConversationOpened)
    implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/rooms", USER_WRITE, this::create)
            .readOnly(readOnlyFields())
            .audited(Action.ROOM_CREATED, Action.ROOM_CHANGED, Action.SLOW_MODE_CHANGED),
        Endpoint.of("GET", "/rooms", READ, this::list),
        Endpoint.of("GET", "/rooms/:room_id", READ, this::get));
  }

  private static ReadOnlyFields readOnlyFields() {
    return ReadOnlyFields.inCreation(
            "", "archived posts_from make_private retention_days managed external_id data owner_id")
        .defaultValue("posts_from", _ -> "members")
        .instead("retention_days", "PUT /rooms/{room_id}/retention");
  }

  public record CreateRoomRequest(
      @Nullable String roomType,
      @Nullable String name,
      @Nullable List<@Nullable String> memberIds,
      @Nullable Boolean unique,
      @Nullable Boolean equalRights,
      @Nullable String topic,
      @Nullable Long slowModeS,
      @Nullable String eventsFrom,
      @Nullable Boolean membersManage) {}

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
    requireApplicable(body, type, name);
    retention.requireUnchanged(request, Optional::empty);
    InitialSettings settings = InitialSettings.parse(body, type, name);
    String topic = settings.topic();
    if (topic != null) {
      access.guard().requireTexts(new RoomAction.SetTopic(topic));
    }
    boolean unique = Boolean.TRUE.equals(body.equalRights()) || Boolean.TRUE.equals(body.unique());
    List<UserId> others = List.copyOf(members);
    CreateResult created;
    if (type != RoomType.DIRECT) {
      created =
          unique && (type == RoomType.CHANNEL || name == null)
              ? creator.getOrCreate(request.requireUser(), type, name, others)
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
      case CreateResult.New(Room room, _) -> {
        settings.applyTo(room.roomId(), roomAdmin);
        yield ApiResponse.created(open(request, room, topic));
      }
      case CreateResult.Existing _ when type == RoomType.CHANNEL ->
          throw ApiException.of(
              ApiException.Code.TAKEN,
              "A channel with this name exists. Join it or choose another name.");
      case CreateResult.Existing(Room room) -> {
        if (topic != null && !topic.equals(room.topic())) {
          access.require(room.roomId(), caller, new RoomAction.SetTopic(topic));
          roomAdmin.setTopic(room.roomId(), topic);
        }
        yield ApiResponse.ok(open(request, room, topic));
      }
      case CreateResult.UnknownUsers(List<UserId> unknown) -> throw unknownUsers(unknown);
    };
  }

  private static void requireApplicable(
      CreateRoomRequest body, RoomType type, @Nullable String name) {
    if (type == RoomType.DIRECT && body.name() != null && !body.name().isEmpty()) {
      throw InitialSettings.needsName("name");
    }
    boolean isGroupMessage = type == RoomType.GROUP && name == null;
    if (body.equalRights() != null && body.equalRights() != isGroupMessage) {
      throw ApiException.invalid(
          isGroupMessage
              ? "equal_rights cannot be false for a group message. To own a group, give it a name."
              : "equal_rights needs a group without a name");
    }
  }

  private RoomView open(ApiRequest request, Room room, @Nullable String sentTopic) {
    RoomView view =
        views.find(request.viewer(), room.roomId(), sentTopic).orElseThrow(RoomAccess::notFound);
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
    IncludedParts parts = registry.select(Part.Host.ROOM, READ, request);
    RoomView room =
        views
            .find(request.viewer(), id, null)
            .orElseGet(() -> views.ofChannel(access.requireChannel(id, request.userId())));
    return parts.isEmpty() ? ApiResponse.ok(room) : parts.addTo(room);
  }
}
