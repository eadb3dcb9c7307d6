package io.kodama.feature.users;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.WRITE;

import io.kodama.core.api.CoreStores;
import io.kodama.core.api.RoomViews;
import io.kodama.core.api.RoomViews.UserView;
import io.kodama.core.presence.Presence;
import io.kodama.core.presence.Presence.Status;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Limits;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.core.rest.Waits;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.ProfileStore.Change;
import io.kodama.core.user.ProfileStore.Person;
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

  private static final Duration PRESENCE_WAIT = Duration.ofSeconds(2);

  private final UserStore users;
  private final ProfileStore profiles;
  private final Presence presence;
  private final RoomViews views;
  private final Limits limits;
  private final InstantSource clock;

  public UserRoutes(
      CoreStores stores, Presence presence, RoomViews views, Limits limits, InstantSource clock) {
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
        Endpoint.of("GET", "/users/me", READ, this::me),
        Endpoint.of("PATCH", "/users/me", WRITE, this::change),
        Endpoint.of("GET", "/users", READ, this::search),
        Endpoint.of("GET", "/users/:user_id", READ, this::one),
        Endpoint.of("GET", "/users/:user_id/presence", READ, this::presence));
  }

  public record Wanted(
      @Nullable String displayName,
      @Nullable String reading,
      @Nullable StatusFields status,
      @Nullable HoursFields workingHours) {

    Change change(Instant now) {
      return new Change(
          displayName == null ? null : Fields.displayName(displayName),
          reading == null ? null : ProfileFields.reading(reading),
          status == null ? null : ProfileFields.status(status, now),
          workingHours == null ? null : ProfileFields.workingHours(workingHours));
    }
  }

  record Found(List<UserView> users) {}

  record PresenceView(UserId userId, String status, @Nullable Instant lastSeen) {

    static PresenceView of(Status status) {
      return new PresenceView(
          status.userId(), status.online() ? "online" : "offline", status.lastSeen());
    }
  }

  private Answer me(Call call) {
    User user = users.find(call.userId()).orElseThrow(Problem::userDeleted);
    return Answer.ok(Self.of(new Person(user, profiles.profile(user.userId()))));
  }

  private Answer change(Call call) {
    Change change = call.body(Wanted.class).change(clock.instant());
    limits.profileBy(call.userId());
    return Answer.ok(
        Self.of(profiles.change(call.userId(), change).orElseThrow(Problem::userDeleted)));
  }

  private Answer search(Call call) {
    String text = call.text("query");
    int limit = call.limit(100, 20);
    return Answer.ok(new Found(views.users(users.search(text == null ? "" : text, limit))));
  }

  private Answer one(Call call) {
    return Answer.ok(views.users(List.of(existing(call))).getFirst());
  }

  private Answer presence(Call call) {
    User user = existing(call);
    return Waits.result(
            presence.statuses(List.of(user.userId())), PRESENCE_WAIT, "reading presence")
        .map(statuses -> Answer.ok(PresenceView.of(statuses.getFirst())))
        .orElseThrow(() -> Problem.busy("presence does not answer", Duration.ofSeconds(1)));
  }

  private User existing(Call call) {
    return users.find(call.userInPath()).orElseThrow(() -> Problem.notFound("user"));
  }
}
