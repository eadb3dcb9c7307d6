package io.kodama.api;

import static io.kodama.api.Permission.READ;
import static io.kodama.api.Permission.WRITE;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.api.Problem.Code;
import io.kodama.api.ProfileFields.HoursFields;
import io.kodama.api.ProfileFields.StatusFields;
import io.kodama.api.RoomViews.UserView;
import io.kodama.message.UserId;
import io.kodama.presence.Presence;
import io.kodama.presence.Presence.Status;
import io.kodama.store.Profile;
import io.kodama.store.postgres.ProfileStore;
import io.kodama.store.postgres.ProfileStore.Change;
import io.kodama.store.postgres.ProfileStore.Person;
import io.kodama.store.postgres.UserStore;
import io.kodama.store.postgres.UserStore.User;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Users and whether they are online. */
final class UserRoutes {

  private static final Duration PRESENCE_WAIT = Duration.ofSeconds(2);

  private final UserStore users;
  private final ProfileStore profiles;
  private final Presence presence;
  private final RoomViews views;
  private final Limits limits;
  private final InstantSource clock;

  UserRoutes(ApiPorts ports, RoomViews views, Limits limits, InstantSource clock) {
    this.users = ports.users();
    this.profiles = ports.profiles();
    this.presence = ports.presence();
    this.views = views;
    this.limits = limits;
    this.clock = clock;
  }

  List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/users/me", READ, this::me),
        Endpoint.of("PATCH", "/users/me", WRITE, this::change),
        Endpoint.of("GET", "/users", READ, this::search),
        Endpoint.of("GET", "/users/:user_id", READ, this::one),
        Endpoint.of("GET", "/users/:user_id/presence", READ, this::presence));
  }

  /**
   * @param profile its fields are the user's
   */
  record Self(
      UserId userId,
      String username,
      String displayName,
      boolean admin,
      Instant createdAt,
      @JsonUnwrapped Profile profile) {

    static Self of(Person person) {
      User user = person.user();
      return new Self(
          user.userId(),
          user.username(),
          user.displayName(),
          user.admin(),
          user.createdAt(),
          person.profile());
    }
  }

  record Wanted(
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
    User user = users.find(call.userId()).orElseThrow(UserRoutes::gone);
    return Answer.ok(Self.of(new Person(user, profiles.profile(user.userId()))));
  }

  private Answer change(Call call) {
    Change change = call.body(Wanted.class).change(clock.instant());
    limits.profileBy(call.userId());
    return Answer.ok(Self.of(profiles.change(call.userId(), change).orElseThrow(UserRoutes::gone)));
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

  static Problem gone() {
    return Problem.of(Code.UNAUTHENTICATED, "the user of this token is no more");
  }
}
