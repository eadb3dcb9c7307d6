package io.kodama.feature.rooms;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;
import static io.kodama.core.rest.Permission.ADMIN_READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.api.ApplicationFieldsView;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomViews;
import io.kodama.core.api.RoomViews.UserView;
import io.kodama.core.audit.Action;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.ReadOnlyFields;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.user.ExternalIdStore;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.rooms.RoomAdminStore.Order;
import io.kodama.feature.rooms.RoomAdminStore.Owner;
import io.kodama.feature.rooms.RoomAdminStore.RoomDetails;
import io.kodama.feature.rooms.RoomAdminStore.State;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets server administrators manage all channels and groups. Shows owners and activity, but not
 * messages. Direct rooms are not listed.
 */
public record RoomManagementRoutes(
    RoomAdminStore store, UserStore users, RoomViews views, RoomAdminService roomAdmin)
    implements Routes {

  private static final int MAX_OWNERS = 100;

  /** An ID has at most 19 digits, and is followed by a comma. */
  private static final int MAX_OWNERS_LENGTH = MAX_OWNERS * 20;

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/admin/rooms", ADMIN_READ, this::list),
        Endpoint.of("GET", "/admin/owned-rooms", ADMIN_READ, this::listOwned),
        Endpoint.of("GET", "/admin/rooms/:room_id", ADMIN_READ, this::get),
        Endpoint.of("PATCH", "/admin/rooms/:room_id", ADMIN_MANAGE, this::update)
            .readOnly(readOnlyFields())
            .audited(
                Action.ROOM_CHANGED,
                Action.ROOM_ARCHIVED,
                Action.ROOM_RESTORED,
                Action.ROOM_HANDED_OVER,
                Action.MEMBER_ADDED),
        Endpoint.of("DELETE", "/admin/rooms/:room_id", ADMIN_MANAGE, this::delete)
            .audited(Action.ROOM_DELETED),
        Endpoint.of("GET", "/admin/rooms/:room_id/successors", ADMIN_READ, this::listSuccessors));
  }

  private static ReadOnlyFields readOnlyFields() {
    return ReadOnlyFields.inUpdate(
            "room_id room_type name created_at topic slow_mode_s posts_from members_manage events_from make_private managed external_id")
        // The field that writes the value decides, also when the request is repeated.
        .changing(
            "owner",
            (_, sent, current) ->
                sent.hasNonNull("owner_id")
                    || sent.at("/owner/user_id").equals(current.at("/owner/user_id")))
        .changing("archived_at", (_, sent, _) -> sent.hasNonNull("archived"))
        .changing("members_count last_message_at files_count files_bytes");
  }

  public record UpdateRoomRequest(
      @Nullable String ownerId,
      @Nullable Boolean archived,
      @Nullable JsonNode data,
      @Nullable JsonNode expectedData) {}

  record OwnerView(
      UserId userId,
      String username,
      String displayName,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean deactivated) {

    static OwnerView of(Owner owner) {
      User user = owner.user();
      return new OwnerView(user.userId(), user.username(), user.displayName(), owner.deactivated());
    }
  }

  /**
   * @param owner null if the room has no owner
   * @param archivedAt null if the room is not archived
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record AdminRoomView(
      RoomId roomId,
      RoomType roomType,
      @Nullable String name,
      int membersCount,
      @Nullable OwnerView owner,
      @Nullable Instant lastMessageAt,
      @Nullable Instant archivedAt,
      Instant createdAt,
      long filesCount,
      long filesBytes,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean managed,
      @JsonUnwrapped @Nullable ApplicationFieldsView application) {

    static AdminRoomView of(RoomDetails details) {
      return new AdminRoomView(
          details.room().roomId(),
          details.room().type(),
          details.room().name(),
          details.room().membersCount(),
          details.owner() == null ? null : OwnerView.of(details.owner()),
          details.lastMessageAt(),
          details.archivedAt(),
          details.room().createdAt(),
          details.files().files(),
          details.files().bytes(),
          details.room().managed(),
          ApplicationFieldsView.of(details.application()));
    }
  }

  record Page(
      List<AdminRoomView> rooms,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor) {}

  record SuccessorList(List<UserView> users) {}

  private ApiResponse list(ApiRequest request) {
    String externalId = request.queryLookup("external_id");
    if (externalId != null) {
      Optional<RoomDetails> room =
          new ExternalIdStore(store.database()).findRoom(externalId).flatMap(store::find);
      return ApiResponse.ok(new Page(room.map(AdminRoomView::of).stream().toList(), null));
    }
    String query = request.queryText("query");
    Slice<RoomDetails> slice =
        store.search(
            query == null ? "" : query,
            parseState(request.queryText("state")),
            parseOrder(request.queryText("sort")),
            request.queryText("cursor"),
            request.limit(200, 50));
    return ApiResponse.ok(
        new Page(slice.items().stream().map(AdminRoomView::of).toList(), slice.nextCursor()));
  }

  record OwnedRoomList(List<RoomAdminStore.OwnedRoom> rooms) {}

  private ApiResponse listOwned(ApiRequest request) {
    String ids =
        RequestFields.required(request.queryText("user_ids", MAX_OWNERS_LENGTH), "user_ids");
    List<UserId> owners =
        Stream.of(ids.split(",", -1)).map(id -> RequestFields.user(id, "user_ids")).toList();
    if (owners.size() > MAX_OWNERS) {
      throw ApiException.invalid("user_ids must have at most " + MAX_OWNERS + " items");
    }
    return ApiResponse.ok(new OwnedRoomList(store.listOwned(owners, request.limit(100, 20))));
  }

  private static State parseState(@Nullable String text) {
    return switch (text) {
      case null -> State.ANY;
      case "live" -> State.LIVE;
      case "archived" -> State.ARCHIVED;
      case "ownerless" -> State.OWNERLESS;
      default -> throw ApiException.invalid("state must be live, archived or ownerless");
    };
  }

  private static Order parseOrder(@Nullable String text) {
    return switch (text) {
      case null -> Order.NEWEST;
      case "newest" -> Order.NEWEST;
      case "largest" -> Order.LARGEST;
      default -> throw ApiException.invalid("sort must be newest or largest");
    };
  }

  private ApiResponse update(ApiRequest request) {
    UpdateRoomRequest body = request.body(UpdateRoomRequest.class);
    UserId owner = body.ownerId() == null ? null : RequestFields.user(body.ownerId(), "owner_id");
    JsonNode data = RequestFields.data(body.data());
    JsonNode expected = RequestFields.data(body.expectedData(), "expected_data");
    RoomId id = requireRoom(request).room().roomId();
    roomAdmin.update(new RoomUpdate(id, owner, data, body.archived(), expected), request.actor());
    return get(request);
  }

  private ApiResponse get(ApiRequest request) {
    return ApiResponse.ok(AdminRoomView.of(requireRoom(request)));
  }

  private ApiResponse delete(ApiRequest request) {
    roomAdmin.delete(requireRoom(request).room().roomId(), request.actor());
    return ApiResponse.noContent();
  }

  /** Lists candidates for ownership: the room's members, or any user if it has none. */
  private ApiResponse listSuccessors(ApiRequest request) {
    RoomId id = requireRoom(request).room().roomId();
    String text = request.queryText("query");
    String query = text == null ? "" : text;
    int limit = request.limit(100, 20);
    List<User> found =
        store.listOwnerCandidates(id, query, limit).orElseGet(() -> users.search(query, limit));
    return ApiResponse.ok(
        new SuccessorList(
            views.users(found).stream().filter(user -> !user.profile().bot()).toList()));
  }

  private RoomDetails requireRoom(ApiRequest request) {
    return store.find(request.roomInPath()).orElseThrow(RoomAccess::notFound);
  }
}
