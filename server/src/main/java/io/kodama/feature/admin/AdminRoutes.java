package io.kodama.feature.admin;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;

import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.core.user.UserStore;
import io.kodama.feature.signin.AccountLog;
import io.kodama.feature.signin.session.CredentialRegistry;
import io.kodama.feature.signin.session.CredentialRegistry.Issue;
import io.kodama.feature.signin.session.CredentialRegistry.Token;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Issues access tokens in bulk and appoints administrators. */
public final class AdminRoutes implements Routes {

  /** Maximum number of users or tokens per request. */
  static final int MAX_USERS = 10_000;

  private static final Duration LONGEST_TTL = Duration.ofDays(30);

  private final UserStore users;
  private final CredentialRegistry credentials;
  private final Duration usualTtl;
  private final InstantSource clock;

  public AdminRoutes(
      UserStore users, CredentialRegistry credentials, Duration usualTtl, InstantSource clock) {

    this.users = users;
    this.credentials = credentials;
    this.usualTtl = usualTtl;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/admin/tokens", ADMIN_MANAGE, this::issueTokens),
        Endpoint.of("POST", "/admin/admins", ADMIN_MANAGE, this::nameAdmins));
  }

  public record Wanted(@Nullable List<@Nullable String> userIds, @Nullable Long expiresIn) {}

  record Tokens(List<Issued> tokens) {}

  /**
   * @param expiresIn in seconds
   */
  record Issued(UserId userId, String accessToken, long expiresIn) {

    /** Omits the token. */
    @Override
    public String toString() {
      return "Issued[" + userId + "]";
    }
  }

  public record Admins(@Nullable List<@Nullable String> usernames) {}

  record Unknown(List<String> unknown) {}

  private Answer issueTokens(Call call) {
    Wanted body = call.body(Wanted.class);
    List<UserId> ids =
        bounded(body.userIds(), "user_ids").stream()
            .map(id -> Fields.user(id, "user_ids"))
            .toList();
    Duration ttl = ttl(body.expiresIn());
    return switch (credentials.issue(ids, ttl, call.actor())) {
      case Issue.Issued(List<Token> tokens) ->
          Answer.ok(
              new Tokens(
                  tokens.stream()
                      .map(one -> new Issued(one.userId(), one.accessToken(), ttl.toSeconds()))
                      .toList()));
      case Issue.ChainTooLong() ->
          throw Problem.notAllowed(
              "this token was passed on by too many administrators; sign in or use an API key");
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

  static <T extends @Nullable Object> List<T> bounded(@Nullable List<T> items, String name) {
    List<T> present = Fields.required(items, name);
    if (present.size() > MAX_USERS) {
      throw Problem.invalid(name + " holds at most " + MAX_USERS);
    }
    return present;
  }
}
