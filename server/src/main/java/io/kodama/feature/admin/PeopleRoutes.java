package io.kodama.feature.admin;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;
import static io.kodama.core.rest.Permission.ADMIN_READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.Arrivals;
import io.kodama.core.presence.Presence;
import io.kodama.core.presence.Presence.Status;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Links;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Problem.Code;
import io.kodama.core.rest.Routes;
import io.kodama.core.rest.Waits;
import io.kodama.feature.email.LetterStore;
import io.kodama.feature.email.LetterStore.Receiver;
import io.kodama.feature.signin.password.ResetCodes;
import io.kodama.feature.users.People;
import io.kodama.feature.users.PeopleStore.Change;
import io.kodama.feature.users.PeopleStore.Departure;
import io.kodama.feature.users.PeopleStore.Outcome;
import io.kodama.feature.users.PeopleStore.Person;
import io.kodama.feature.users.PeopleStore.Removed;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Lets administrators list, update and delete users and reset their passwords. */
public final class PeopleRoutes implements Routes {

  private static final Duration PRESENCE_WAIT = Duration.ofSeconds(2);

  private final People people;
  private final ResetCodes resets;
  private final Presence presence;
  private final Arrivals arrivals;
  private final Links links;
  private final Optional<LetterStore> letters;
  private final InstantSource clock;

  public PeopleRoutes(
      People people,
      ResetCodes resets,
      Optional<LetterStore> letters,
      Presence presence,
      Arrivals arrivals,
      Links links,
      InstantSource clock) {
    this.people = people;
    this.resets = resets;
    this.letters = letters;
    this.clock = clock;
    this.presence = presence;
    this.arrivals = arrivals;
    this.links = links;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/admin/users", ADMIN_READ, this::list),
        Endpoint.of("PATCH", "/admin/users/:user_id", ADMIN_MANAGE, this::change),
        Endpoint.of("DELETE", "/admin/users/:user_id", ADMIN_MANAGE, this::remove),
        Endpoint.of("POST", "/admin/users/:user_id/reset", ADMIN_MANAGE, this::reset));
  }

  public record Wanted(
      @Nullable String displayName,
      @Nullable String email,
      @Nullable Boolean admin,
      @Nullable Boolean deactivated) {

    Change change() {
      return new Change(
          Optional.ofNullable(displayName).map(Fields::displayName),
          Optional.ofNullable(email).map(Fields::email),
          Optional.ofNullable(admin),
          Optional.ofNullable(deactivated));
    }
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record PersonView(
      UserId userId,
      String username,
      String displayName,
      @Nullable String email,
      boolean admin,
      boolean deactivated,
      @Nullable Instant lastSeen,
      Instant createdAt,
      @Nullable Boolean bot) {}

  record Page(
      List<PersonView> users,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor) {}

  /**
   * @param sentTo the address to which a separate reset link was emailed
   */
  record ResetView(
      String code,
      String url,
      Instant expiresAt,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String sentTo) {}

  private Answer list(Call call) {
    String part = call.text("query");
    Slice<Person> slice =
        people.page(part == null ? "" : part.strip(), call.text("cursor"), call.limit(200, 50));
    return Answer.ok(new Page(views(slice.items()), slice.nextCursor()));
  }

  private Answer change(Call call) {
    Change change = call.body(Wanted.class).change();
    return switch (people.change(call.userInPath(), change, call.actor())) {
      case Outcome.Done(Person person, _) -> Answer.ok(views(List.of(person)).getFirst());
      case Outcome.LastAdmin() -> throw lastAdmin();
      case Outcome.IsBot() -> throw Problem.notAllowed("a bot administers nothing");
      case Outcome.Unknown() -> throw Problem.notFound("user");
    };
  }

  private Answer remove(Call call) {
    String messages = call.text("messages");
    boolean texts =
        switch (messages == null ? "keep" : messages) {
          case "keep" -> false;
          case "delete" -> true;
          default -> throw Problem.invalid("messages must be keep or delete");
        };
    UserId user = call.userInPath();
    return switch (people.remove(user, call.actor())) {
      case Removed.Done(List<Departure> left, _) -> {
        left.forEach(one -> arrivals.left(user, one.room(), one.outcome()));
        if (texts) {
          people.deleteMessages(user);
        }
        yield Answer.done();
      }
      case Removed.LastAdmin() -> throw lastAdmin();
      case Removed.Unknown() -> throw Problem.notFound("user");
    };
  }

  private Answer reset(Call call) {
    UserId user = call.userInPath();
    return resets
        .make(user, call.actor())
        .map(
            made ->
                new ResetView(
                    made.code(),
                    links.newPassword(call, made.code()),
                    made.expiresAt(),
                    send(user, call)))
        .map(Answer::ok)
        .orElseThrow(() -> Problem.notFound("user"));
  }

  /**
   * Queues an email with a separate reset link. Returns the recipient's address, or null if no
   * email was queued.
   */
  private @Nullable String send(UserId user, Call call) {
    String language = Fields.language(call.text("language"));
    LetterStore open = letters.orElse(null);
    Receiver receiver = open == null ? null : open.receiver(user).orElse(null);
    return open != null && receiver != null && open.addReset(user, language, clock.instant())
        ? receiver.address()
        : null;
  }

  private static Problem lastAdmin() {
    return Problem.of(Code.LAST_ADMIN, "nobody would administer the server any more");
  }

  private List<PersonView> views(List<Person> some) {
    Map<UserId, Instant> seen = new HashMap<>();
    List<UserId> ids = some.stream().map(person -> person.user().userId()).toList();
    for (Status status :
        Waits.result(presence.statuses(ids), PRESENCE_WAIT, "reading presence").orElse(List.of())) {
      if (status.lastSeen() != null) {
        seen.put(status.userId(), status.lastSeen());
      }
    }
    return some.stream().map(person -> view(person, seen.get(person.user().userId()))).toList();
  }

  /**
   * Presence data expires, so the last-seen time falls back to the coarser but longer-lived last
   * use of a session.
   */
  private static PersonView view(Person person, @Nullable Instant seen) {
    Instant used = person.lastUsedAt();
    return new PersonView(
        person.user().userId(),
        person.user().username(),
        person.user().displayName(),
        person.email(),
        person.user().admin(),
        person.deactivated(),
        used == null || (seen != null && seen.isAfter(used)) ? seen : used,
        person.user().createdAt(),
        person.bot() ? true : null);
  }
}
