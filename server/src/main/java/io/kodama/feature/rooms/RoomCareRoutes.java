package io.kodama.feature.rooms;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;
import static io.kodama.core.rest.Permission.ADMIN_READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomViews;
import io.kodama.core.api.RoomViews.UserView;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.rooms.RoomCareStore.Kept;
import io.kodama.feature.rooms.RoomCareStore.Order;
import io.kodama.feature.rooms.RoomCareStore.Owner;
import io.kodama.feature.rooms.RoomCareStore.State;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets server administrators manage all channels and groups. Shows owners and activity, but not
 * messages. Direct rooms are not listed.
 */
public final class RoomCareRoutes implements Routes {

  private final RoomCareStore store;
  private final UserStore users;
  private final RoomViews views;
  private final RoomCare care;

  public RoomCareRoutes(RoomCareStore store, UserStore users, RoomViews views, RoomCare care) {
    this.store = store;
    this.users = users;
    this.views = views;
    this.care = care;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/admin/rooms", ADMIN_READ, this::list),
        Endpoint.of("PATCH", "/admin/rooms/:room_id", ADMIN_MANAGE, this::change),
        Endpoint.of("DELETE", "/admin/rooms/:room_id", ADMIN_MANAGE, this::delete),
        Endpoint.of("GET", "/admin/rooms/:room_id/successors", ADMIN_READ, this::successors));
  }

  public record Change(@Nullable String ownerId, @Nullable Boolean archived) {}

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
  record KeptView(
      RoomId roomId,
      RoomType roomType,
      @Nullable String name,
      int membersCount,
      @Nullable OwnerView owner,
      @Nullable Instant lastMessageAt,
      @Nullable Instant archivedAt,
      Instant createdAt,
      long filesCount,
      long filesBytes) {

    static KeptView of(Kept kept) {
      return new KeptView(
          kept.room().roomId(),
          kept.room().type(),
          kept.room().name(),
          kept.room().membersCount(),
          kept.owner() == null ? null : OwnerView.of(kept.owner()),
          kept.lastMessageAt(),
          kept.archivedAt(),
          kept.room().createdAt(),
          kept.files().files(),
          kept.files().bytes());
    }
  }

  record Page(
      List<KeptView> rooms,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor) {}

  record Successors(List<UserView> users) {}

  private Answer list(Call call) {
    String part = call.text("query");
    Slice<Kept> slice =
        store.page(
            part == null ? "" : part,
            state(call.text("state")),
            order(call.text("sort")),
            call.text("cursor"),
            call.limit(200, 50));
    return Answer.ok(
        new Page(slice.items().stream().map(KeptView::of).toList(), slice.nextCursor()));
  }

  private static State state(@Nullable String text) {
    return switch (text) {
      case null -> State.ANY;
      case "live" -> State.LIVE;
      case "archived" -> State.ARCHIVED;
      case "ownerless" -> State.OWNERLESS;
      default -> throw Problem.invalid("state must be live, archived or ownerless");
    };
  }

  private static Order order(@Nullable String text) {
    return switch (text) {
      case null -> Order.NEWEST;
      case "newest" -> Order.NEWEST;
      case "largest" -> Order.LARGEST;
      default -> throw Problem.invalid("sort must be newest or largest");
    };
  }

  private Answer change(Call call) {
    Change change = call.body(Change.class);
    UserId owner = change.ownerId() == null ? null : Fields.user(change.ownerId(), "owner_id");
    RoomId id = existing(call).room().roomId();
    if (owner != null) {
      care.handOver(id, owner, call.actor());
    }
    if (change.archived() != null) {
      care.archive(id, change.archived(), call.actor());
    }
    return Answer.ok(KeptView.of(existing(call)));
  }

  private Answer delete(Call call) {
    care.delete(existing(call).room().roomId(), call.actor());
    return Answer.done();
  }

  /** Lists candidates for ownership: the room's members, or any user if it has none. */
  private Answer successors(Call call) {
    RoomId id = existing(call).room().roomId();
    String text = call.text("query");
    String part = text == null ? "" : text;
    int limit = call.limit(100, 20);
    List<User> found = store.successors(id, part, limit).orElseGet(() -> users.search(part, limit));
    return Answer.ok(
        new Successors(views.users(found).stream().filter(user -> !user.profile().bot()).toList()));
  }

  private Kept existing(Call call) {
    return store.find(call.roomInPath()).orElseThrow(RoomAccess::absent);
  }
}
