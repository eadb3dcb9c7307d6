package io.kodama.feature.users;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.WRITE;

import io.kodama.core.api.CoreStores;
import io.kodama.core.api.RoomViews;
import io.kodama.core.api.RoomViews.UserView;
import io.kodama.core.audit.Action;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.presence.Presence;
import io.kodama.core.presence.Presence.Status;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Part;
import io.kodama.core.rest.ReadOnlyFields;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.rest.TimedWaits;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.ProfileStore.Update;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.core.user.TeamSettingsStore;
import io.kodama.core.user.UserVisibility;
import io.kodama.feature.users.ProfileFields.HoursFields;
import io.kodama.feature.users.ProfileFields.StatusFields;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Serves user profiles, user search and presence. */
public final class UserRoutes implements Routes {

  private static final Duration PRESENCE_TIMEOUT = Duration.ofSeconds(2);
  private static final int MAX_IDS = 100;

  /** An ID has at most 19 digits and is followed by a comma. */
  private static final int MAX_IDS_LENGTH = MAX_IDS * 20;

  private final UserVisibility visibility;
  private final ProfileStore profiles;
  private final TeamSettingsStore settingsStore;
  private final OwnProfiles own;
  private final UsernameChanges usernames;
  private final Predicate<UserId> isManaged;
  private final Presence presence;
  private final RoomViews views;
  private final ApiRateLimits limits;
  private final TeamSettingsService teamSettings;
  private final InstantSource clock;

  public UserRoutes(
      CoreStores stores,
      UsernameChanges usernames,
      Predicate<UserId> isManaged,
      Presence presence,
      RoomViews views,
      ApiRateLimits limits,
      TeamSettingsService teamSettings,
      InstantSource clock) {
    this.visibility = stores.visibility();
    this.profiles = stores.profiles();
    this.settingsStore = stores.settings();
    this.own = new OwnProfiles(stores.guard());
    this.usernames = usernames;
    this.isManaged = isManaged;
    this.presence = presence;
    this.views = views;
    this.limits = limits;
    this.teamSettings = teamSettings;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/users/me", READ, this::getCurrentUser),
        Endpoint.of("PATCH", "/users/me", WRITE, this::updateCurrentUser)
            .readOnly(readOnlyFields())
            .audited(Action.USER_CHANGED),
        Endpoint.of("GET", "/users", READ, this::list),
        Endpoint.of("GET", "/users/:user_id", READ, this::get),
        Endpoint.of("GET", "/users/:user_id/presence", READ, this::getPresence));
  }

  private static ReadOnlyFields readOnlyFields() {
    return ReadOnlyFields.inUpdate(
            "user_id email picture_url bot admin user_manager guest deactivated managed expires_at created_at password offline_storage server_retention_days backend_message_types permissions")
        .instead("email", "PUT /users/me/email")
        .instead("password", "PUT /auth/password or a password reset link")
        .instead("picture_url", "PUT /users/me/picture")
        .instead("expires_at", "PATCH /admin/users/{user_id}");
  }

  @Override
  public List<Part> parts() {
    return List.of(
        new Part(Part.Host.HISTORY, "authors", "/users"),
        new Part(Part.Host.USER_STATE, "self", "/users/me"));
  }

  public record UpdateProfileRequest(
      @Nullable String username,
      @Nullable String displayName,
      @Nullable String reading,
      @Nullable StatusFields status,
      @Nullable HoursFields workingHours,
      @Nullable String jobTitle,
      @Nullable String department,
      @Nullable String phone) {

    Update toChange(Instant now) {
      return new Update(
          displayName == null ? null : RequestFields.displayName(displayName),
          reading == null ? null : ProfileFields.reading(reading),
          status == null
              ? null
              : RequestFields.within("status", () -> ProfileFields.status(status, now)),
          workingHours == null
              ? null
              : RequestFields.within(
                  "working_hours", () -> ProfileFields.workingHours(workingHours)),
          ProfileFields.details(jobTitle, department, phone));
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
    TeamSettingsStore.WithUser stored =
        settingsStore.readWithUser(request.userId()).orElseThrow(ApiException::userDeleted);
    return ApiResponse.ok(
        SelfView.of(
            stored.user(),
            teamSettings.resolve(stored.settings()),
            request.requireUser(),
            teamSettings,
            own));
  }

  private ApiResponse updateCurrentUser(ApiRequest request) {
    own.requireEditable(request);
    UpdateProfileRequest body = request.body(UpdateProfileRequest.class);
    Update change = body.toChange(clock.instant());
    if (!change.details().isEmpty()) {
      new ManagedFields(isManaged)
          .requireUnchanged(
              findProfile(request, request.userId()).orElseThrow(ApiException::userDeleted),
              change.details());
    }
    limits.checkProfileChange(request.userId());
    if (body.username() != null) {
      changeUsername(request, body.username());
    }
    return ApiResponse.ok(
        SelfView.of(
            profiles.update(request.userId(), change).orElseThrow(ApiException::userDeleted),
            request.requireUser(),
            teamSettings,
            own));
  }

  private void changeUsername(ApiRequest request, String username) {
    UserId user = request.userId();
    if (findProfile(request, user)
        .orElseThrow(ApiException::userDeleted)
        .user()
        .username()
        .equals(username)) {
      return;
    }
    if (isManaged.test(user)) {
      throw ApiException.of(
          ApiException.Code.MANAGED,
          "Your organization's directory manages your username. Change it there.");
    }
    // An application that issues tokens may identify its users by name.
    if (request.requireUser().sessionId() == 0) {
      throw ApiException.notAllowed(
          "Changing your username requires a session. Sign in, or ask an administrator.");
    }
    usernames.changeOwn(user, username, request.actor());
  }

  private ApiResponse list(ApiRequest request) {
    String ids = request.queryText("ids", MAX_IDS_LENGTH);
    if (ids == null) {
      return search(request);
    }
    for (String other : List.of("query", "room_id")) {
      if (request.queryText(other) != null) {
        throw ApiException.invalid("ids cannot be combined with " + other);
      }
    }
    List<String> requested = List.of(ids.split(",", -1));
    if (requested.size() > MAX_IDS) {
      throw ApiException.invalid("ids must contain at most " + MAX_IDS + " user IDs");
    }
    if (request.limit(MAX_IDS, MAX_IDS) < requested.size()) {
      throw ApiException.invalid("limit must not be less than the number of ids");
    }
    List<UserProfile> found =
        visibility.findProfiles(request.userId(), RequestFields.users(requested, "ids"));
    return ApiResponse.ok(new UserList(found.stream().map(UserView::of).toList()));
  }

  private ApiResponse search(ApiRequest request) {
    String text = Objects.requireNonNullElse(request.queryText("query"), "");
    String room = request.queryText("room_id");
    int limit = request.limit(100, 20);
    UserId viewer = request.userId();
    return ApiResponse.ok(
        new UserList(
            views.users(
                room == null
                    ? visibility.search(viewer, text, limit)
                    : visibility.searchMembersFirst(
                        viewer, RequestFields.room(room, "room_id"), text, limit))));
  }

  private ApiResponse get(ApiRequest request) {
    return ApiResponse.ok(
        UserView.of(
            findProfile(request, request.userInPath())
                .orElseThrow(() -> ApiException.notFound("user"))));
  }

  private Optional<UserProfile> findProfile(ApiRequest request, UserId user) {
    return visibility.findProfiles(request.userId(), List.of(user)).stream().findFirst();
  }

  private ApiResponse getPresence(ApiRequest request) {
    UserId user = request.userInPath();
    if (!visibility.canSee(request.userId(), user)) {
      throw ApiException.notFound("user");
    }
    return TimedWaits.await(presence.statuses(List.of(user)), PRESENCE_TIMEOUT, "reading presence")
        .map(statuses -> ApiResponse.ok(PresenceView.of(statuses.getFirst())))
        .orElseThrow(
            () ->
                ApiException.busy(
                    "Presence is temporarily unavailable. Try again later.",
                    Duration.ofSeconds(1)));
  }
}
