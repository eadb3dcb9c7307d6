package io.kodama.feature.moderation;

import static io.kodama.core.rest.Permission.USER_READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import io.kodama.core.api.MembershipPublisher;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.audit.Action;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.store.RoomStore.RemoveMemberResult;
import io.kodama.feature.moderation.BanStore.Ban;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Bans users from a room. The rights are those for removing a member. */
public record BanRoutes(
    BanStore bans,
    RoomAccess access,
    RoomChangePublisher publisher,
    MembershipPublisher memberships,
    InstantSource clock)
    implements Routes {
  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/rooms/:room_id/bans", USER_READ, this::list),
        Endpoint.of("PUT", "/rooms/:room_id/bans/:user_id", USER_WRITE, this::ban)
            .audited(Action.USER_BANNED, Action.MEMBER_REMOVED),
        Endpoint.of("DELETE", "/rooms/:room_id/bans/:user_id", USER_WRITE, this::lift)
            .audited(Action.USER_UNBANNED));
  }

  /** Without an end, the ban is permanent. */
  public record BanRequest(@Nullable String until) {}

  record BanList(List<Ban> bans) {}

  private ApiResponse list(ApiRequest request) {
    access.require(request.roomInPath(), request.userId(), new RoomAction.Administer());
    return ApiResponse.ok(new BanList(bans.list(request.roomInPath(), request.userId())));
  }

  private ApiResponse ban(ApiRequest request) {
    RoomId room = request.roomInPath();
    Membership actor = access.require(room, request.userId(), new RoomAction.Administer());
    UserId user = request.userInPath();
    access.requireVisible(request.userId(), user);
    Role role = access.rooms().findMembership(room, user).map(Membership::role).orElse(Role.MEMBER);
    access.guard().require(actor, new RoomAction.RemoveMember(role));
    switch (bans.ban(room, new Ban(user, parseEnd(request)), request.actor(), clock.instant())) {
      case RemoveMemberResult.Left left -> memberships.publishLeft(user, room, left);
      // Ends the subscriptions of a non-member who is watching the channel.
      case RemoveMemberResult.NotMember() ->
          publisher.publish(new RoomChange.MembersRemoved(room, List.of(user)));
    }
    return ApiResponse.noContent();
  }

  private @Nullable Instant parseEnd(ApiRequest request) {
    String text = request.body().length() == 0 ? null : request.body(BanRequest.class).until();
    Instant until = RequestFields.optionalTime(text, "until");
    if (until != null && !until.isAfter(clock.instant())) {
      throw ApiException.invalid("until must be in the future");
    }
    return until;
  }

  private ApiResponse lift(ApiRequest request) {
    access.require(request.roomInPath(), request.userId(), new RoomAction.Administer());
    access.requireVisible(request.userId(), request.userInPath());
    bans.lift(request.roomInPath(), request.userInPath(), request.actor(), clock.instant());
    return ApiResponse.noContent();
  }
}
