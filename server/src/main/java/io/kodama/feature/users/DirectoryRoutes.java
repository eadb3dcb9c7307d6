package io.kodama.feature.users;

import static io.kodama.core.rest.Permission.READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.core.api.RoomViews.UserView;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.ProfileField;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.core.user.UserVisibility;
import io.kodama.feature.users.DirectoryStore.Contact;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Serves the user directory and a single user's complete profile. */
record DirectoryRoutes(
    DirectoryStore store,
    UserVisibility visibility,
    ManagedFields managedFields,
    InstantSource clock)
    implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/directory", READ, this::list),
        Endpoint.of("GET", "/users/:user_id/profile", READ, this::get));
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record DirectoryPage(List<UserView> users, @Nullable String nextCursor) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record FullUserView(
      @JsonUnwrapped UserView user,
      @Nullable String phone,
      @Nullable Integer utcOffsetS,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> managedFields) {}

  private ApiResponse list(ApiRequest request) {
    Slice<UserId> page =
        store.list(
            request.userId(),
            Objects.requireNonNullElse(request.queryText("query"), ""),
            request.queryText("cursor"),
            request.limit(100, 50));
    List<UserView> users =
        visibility.findProfiles(request.userId(), page.items()).stream()
            .sorted(Comparator.comparingInt(found -> page.items().indexOf(found.user().userId())))
            .map(UserView::of)
            .toList();
    return ApiResponse.ok(new DirectoryPage(users, page.nextCursor()));
  }

  private ApiResponse get(ApiRequest request) {
    UserId user = request.userInPath();
    UserProfile found =
        visibility.findProfiles(request.userId(), List.of(user)).stream()
            .findFirst()
            .orElseThrow(() -> ApiException.notFound("user"));
    Contact contact = store.findContact(request.userId(), user);
    boolean mayEdit = user.equals(request.userId()) || request.caller().isAdministrator();
    List<String> managed =
        mayEdit ? managedFields.of(found).stream().map(ProfileField::key).toList() : List.of();
    return ApiResponse.ok(
        new FullUserView(
            UserView.of(found), contact.phone(), utcOffset(contact.timeZone()), managed));
  }

  /** The name of a device's time zone stays private, because it reveals a location. */
  private @Nullable Integer utcOffset(@Nullable String zone) {
    return zone == null
        ? null
        : ZoneId.of(zone).getRules().getOffset(clock.instant()).getTotalSeconds();
  }
}
