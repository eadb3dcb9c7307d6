package io.kodama.feature.moderation;

import static io.kodama.core.rest.Permission.USER_READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.api.RoomViews;
import io.kodama.core.audit.Action;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.StateChange;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Part;
import io.kodama.core.rest.Routes;
import io.kodama.core.rules.SendingRules;
import io.kodama.model.UserId;
import java.time.InstantSource;
import java.util.List;

/** Blocks and unblocks other users. */
record BlockRoutes(
    BlockStore blocks,
    SendingRules rules,
    RoomAccess access,
    RoomViews views,
    RoomChangePublisher publisher,
    ApiRateLimits limits,
    InstantSource clock)
    implements Routes {
  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/blocks", USER_READ, this::list),
        Endpoint.of("PUT", "/blocks/:user_id", USER_WRITE, request -> set(request, true))
            .audited(Action.USER_BLOCKED),
        Endpoint.of("DELETE", "/blocks/:user_id", USER_WRITE, request -> set(request, false))
            .audited(Action.USER_UNBLOCKED));
  }

  @Override
  public List<Part> parts() {
    return List.of(new Part(Part.Host.USER_STATE, "blocks", "/blocks"));
  }

  record UserList(List<RoomViews.UserView> users) {}

  private ApiResponse list(ApiRequest request) {
    return ApiResponse.ok(new UserList(views.users(blocks.list(request.userId()))));
  }

  private ApiResponse set(ApiRequest request, boolean blocked) {
    UserId user = request.userId();
    UserId other = request.userInPath();
    if (other.equals(user)) {
      throw ApiException.invalid("You cannot block or unblock yourself.");
    }
    access.requireVisible(user, other);
    limits.checkMessageChange(user);
    if (blocks.set(user, other, blocked, request.actor(), clock.instant())) {
      rules.refresh();
      publisher.publishStateChange(user, StateChange.Topic.BLOCKS, null);
      // Gateways then check again who may publish live events in the room.
      access
          .rooms()
          .findDirect(user, other)
          .ifPresent(
              room -> publisher.publish(new RoomChange.MembersRemoved(room.roomId(), List.of())));
    }
    return ApiResponse.noContent();
  }
}
