package io.kodama.api;

import static io.kodama.api.Permission.ADMIN_MANAGE;

import io.kodama.auth.Accounts;
import io.kodama.auth.Accounts.Issue;
import io.kodama.auth.Accounts.Profile;
import io.kodama.auth.Accounts.Token;
import io.kodama.message.UserId;
import io.kodama.store.ExternalIdStore.Kind;
import io.kodama.store.UserStore;
import io.kodama.store.UserStore.User;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Users and tokens in bulk, for the backend of an application; and naming administrators. */
final class AdminRoutes {

  /** Most users or tokens in one call. */
  static final int MAX_USERS = 10_000;

  private static final Duration LONGEST_TTL = Duration.ofDays(30);

  private final UserStore users;
  private final Accounts accounts;
  private final Duration usualTtl;
  private final InstantSource clock;
  private final ExternalIds externalIds;

  AdminRoutes(
      UserStore users,
      ExternalIds externalIds,
      Accounts accounts,
      Duration usualTtl,
      InstantSource clock) {
    this.users = users;
    this.externalIds = externalIds;
    this.accounts = accounts;
    this.usualTtl = usualTtl;
    this.clock = clock;
  }

  List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/admin/users", ADMIN_MANAGE, this::createUsers),
        Endpoint.of("POST", "/admin/tokens", ADMIN_MANAGE, this::issueTokens),
        Endpoint.of("POST", "/admin/admins", ADMIN_MANAGE, this::nameAdmins));
  }

  record NewUsers(@Nullable List<@Nullable NewUser> users) {}

  record NewUser(
      @Nullable String username, @Nullable String displayName, @Nullable String externalId) {}

  record CreatedUsers(List<CreatedUser> users) {}

  record CreatedUser(UserId userId, String username) {}

  record Wanted(@Nullable List<@Nullable String> userIds, @Nullable Long expiresIn) {}

  record Tokens(List<Issued> tokens) {}

  /**
   * @param expiresIn in seconds
   */
  record Issued(UserId userId, String accessToken, long expiresIn) {

    /** Without the token. */
    @Override
    public String toString() {
      return "Issued[" + userId + "]";
    }
  }

  record Admins(@Nullable List<@Nullable String> usernames) {}

  record Unknown(List<String> unknown) {}

  private Answer createUsers(Call call) {
    List<@Nullable NewUser> wanted = bounded(call.body(NewUsers.class).users(), "users");
    Map<String, Long> known =
        externalIds.known(
            Kind.USER, wanted.stream().map(user -> Fields.required(user, "users").externalId()));
    Map<NewUser, Profile> unknown = new LinkedHashMap<>();
    for (NewUser user : wanted) {
      if (user.externalId() == null || !known.containsKey(user.externalId())) {
        unknown.put(user, profile(user));
      }
    }
    Map<NewUser, User> all = present(wanted, known);
    List<User> made = accounts.createAll(List.copyOf(unknown.values()));
    List<NewUser> asked = List.copyOf(unknown.keySet());
    IntStream.range(0, asked.size()).forEach(i -> all.put(asked.get(i), made.get(i)));
    externalIds.claim(
        Kind.USER,
        asked,
        NewUser::externalId,
        user -> Objects.requireNonNull(all.get(user)).userId().value());
    return Answer.created(
        new CreatedUsers(
            wanted.stream()
                .map(user -> Objects.requireNonNull(all.get(user)))
                .map(user -> new CreatedUser(user.userId(), user.username()))
                .toList()));
  }

  private static Profile profile(NewUser user) {
    String username = Fields.newUsername(user.username());
    String displayName = user.displayName();
    return new Profile(username, displayName == null ? username : Fields.displayName(displayName));
  }

  /** Those that the application made before, with the names that it has for them now. */
  private Map<NewUser, User> present(List<@Nullable NewUser> wanted, Map<String, Long> known) {
    Map<Long, User> found = new HashMap<>();
    users
        .findAll(known.values().stream().map(UserId::new).toList())
        .forEach(user -> found.put(user.userId().value(), user));
    Map<NewUser, User> present = new HashMap<>();
    for (NewUser asked : wanted) {
      User user = asked == null ? null : found.get(known.get(asked.externalId()));
      if (asked != null && user != null) {
        String name = asked.displayName();
        String wantedName = name == null ? user.displayName() : Fields.displayName(name);
        present.put(
            asked,
            wantedName.equals(user.displayName())
                ? user
                : users.rename(user.userId(), wantedName).orElse(user));
      }
    }
    return present;
  }

  private Answer issueTokens(Call call) {
    Wanted body = call.body(Wanted.class);
    List<UserId> ids =
        bounded(body.userIds(), "user_ids").stream()
            .map(id -> Fields.user(id, "user_ids"))
            .toList();
    Duration ttl = ttl(body.expiresIn());
    return switch (accounts.issueAll(ids, ttl)) {
      case Issue.Issued(List<Token> tokens) ->
          Answer.ok(
              new Tokens(
                  tokens.stream()
                      .map(one -> new Issued(one.userId(), one.accessToken(), ttl.toSeconds()))
                      .toList()));
      case Issue.UnknownUsers(List<UserId> unknown) ->
          throw Problem.invalid(
              "user_ids holds users that do not exist: "
                  + unknown.subList(0, Math.min(10, unknown.size())));
    };
  }

  private Answer nameAdmins(Call call) {
    List<String> names =
        bounded(call.body(Admins.class).usernames(), "usernames").stream()
            .map(Fields::username)
            .toList();
    UserStore.NewAdmins made = users.makeAdmins(names, call.actor(), clock.instant());
    AccountLog.newAdministrators(call, made.named());
    return Answer.ok(new Unknown(made.unknown()));
  }

  private Duration ttl(@Nullable Long seconds) {
    if (seconds == null) {
      return usualTtl;
    }
    if (seconds < 1 || seconds > LONGEST_TTL.toSeconds()) {
      throw Problem.invalid("expires_in must be 1 to " + LONGEST_TTL.toSeconds() + " seconds");
    }
    return Duration.ofSeconds(seconds);
  }

  private static <T extends @Nullable Object> List<T> bounded(
      @Nullable List<T> items, String name) {
    List<T> present = Fields.required(items, name);
    if (present.size() > MAX_USERS) {
      throw Problem.invalid(name + " holds at most " + MAX_USERS);
    }
    return present;
  }
}
