package io.kodama.feature.users;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.WRITE;

import io.kodama.core.api.CoreStores;
import io.kodama.core.api.RoomViews;
import io.kodama.core.api.RoomViews.UserView;
import io.kodama.core.presence.Presence;
import io.kodama.core.presence.Presence.Status;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.rest.TimedWaits;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.ProfileStore.Update;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.users.ProfileFields.HoursFields;
import io.kodama.feature.users.ProfileFields.StatusFields;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Serves user profiles, user search and presence. */
public final class UserRoutes implements Routes {

  private static final Duration PRESENCE_TIMEOUT = Duration.ofSeconds(2);

  private final UserStore users;
  private final ProfileStore profiles;
  private final Presence presence;
  private final RoomViews views;
  private final ApiRateLimits limits;
  private final InstantSource clock;

  public UserRoutes(
      CoreStores stores,
      Presence presence,
      RoomViews views,
      ApiRateLimits limits,
      InstantSource clock) {
    this.users = stores.users();
    this.profiles = stores.profiles();
    this.presence = presence;
    this.views = views;
    this.limits = limits;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/users/me", READ, this::getCurrentUser),
        Endpoint.of("PATCH", "/users/me", WRITE, this::updateCurrentUser),
        Endpoint.of("GET", "/users", READ, this::search),
        Endpoint.of("GET", "/users/:user_id", READ, this::get),
        Endpoint.of("GET", "/users/:user_id/presence", READ, this::getPresence));
  }

  public record UpdateProfileRequest(
      @Nullable String displayName,
      @Nullable String reading,
      @Nullable StatusFields status,
      @Nullable HoursFields workingHours) {

    Update toChange(Instant now) {
      return new Update(
          displayName == null ? null : RequestFields.displayName(displayName),
          reading == null ? null : ProfileFields.reading(reading),
          status == null ? null : ProfileFields.status(status, now),
          workingHours == null ? null : ProfileFields.workingHours(workingHours));
    }
  }

  record UserList(List<UserView> users) {}

  record PresenceView(UserId userId, String status, @Nullable Instant lastSeen) {

    static PresenceView of(Status status) {
      return new PresenceView(
          status.userId(), status.online() ? "online" : "offline", status.lastSeen());
    }
  }

  private ApiResponse getCurrentUser(ApiRequest request) {
    User user = users.find(request.userId()).orElseThrow(ApiException::userDeleted);
    return ApiResponse.ok(
        OwnUserView.of(new UserProfile(user, profiles.getProfile(user.userId()))));
  }

  private ApiResponse updateCurrentUser(ApiRequest request) {
    Update change = request.body(UpdateProfileRequest.class).toChange(clock.instant());
    limits.checkProfileChange(request.userId());
    return ApiResponse.ok(
        OwnUserView.of(
            profiles.update(request.userId(), change).orElseThrow(ApiException::userDeleted)));
  }

  private ApiResponse search(ApiRequest request) {
    String text = request.queryText("query");
    int limit = request.limit(100, 20);
    return ApiResponse.ok(new UserList(views.users(users.search(text == null ? "" : text, limit))));
  }

  private ApiResponse get(ApiRequest request) {
    return ApiResponse.ok(views.users(List.of(requireUser(request))).getFirst());
  }

  private ApiResponse getPresence(ApiRequest request) {
    User user = requireUser(request);
    return TimedWaits.await(
            presence.statuses(List.of(user.userId())), PRESENCE_TIMEOUT, "reading presence")
        .map(statuses -> ApiResponse.ok(PresenceView.of(statuses.getFirst())))
        .orElseThrow(
            () ->
                ApiException.busy(
                    "Presence is temporarily unavailable. Try again later.",
                    Duration.ofSeconds(1)));
  }

  private User requireUser(ApiRequest request) {
    return users.find(request.userInPath()).orElseThrow(() -> ApiException.notFound("user"));
  }
}
