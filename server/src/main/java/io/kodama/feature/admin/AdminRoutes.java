package io.kodama.feature.admin;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;

import io.kodama.core.audit.Action;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.ReadOnlyFields;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.user.UserStore;
import io.kodama.feature.signin.SecurityLog;
import io.kodama.feature.signin.session.CredentialRegistry;
import io.kodama.feature.signin.session.CredentialRegistry.IssueResult;
import io.kodama.feature.signin.session.CredentialRegistry.Token;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Issues access tokens in bulk and appoints administrators. */
public record AdminRoutes(
    UserStore users,
    ExternalIdMapper externalIds,
    CredentialRegistry credentials,
    Duration defaultTtl,
    InstantSource clock)
    implements Routes {

  /** Maximum number of users or tokens per request. */
  static final int MAX_USERS = 10_000;

  private static final Duration MAX_TTL = Duration.ofDays(30);

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/admin/tokens", ADMIN_MANAGE, this::issueTokens)
            .readOnly(
                ReadOnlyFields.inCreation("", "expires_at").instead("expires_at", "expires_in"))
            .audited(Action.TOKEN_ISSUED),
        Endpoint.of("POST", "/admin/admins", ADMIN_MANAGE, this::appointAdmins)
            .audited(Action.ADMIN_NAMED));
  }

  public record IssueTokensRequest(
      @Nullable List<@Nullable String> userIds,
      @Nullable List<@Nullable String> externalIds,
      @Nullable Long expiresIn) {}

  record IssueTokensResponse(List<IssuedToken> tokens) {}

  /**
   * @param expiresIn in seconds
   */
  record IssuedToken(UserId userId, String accessToken, long expiresIn) {

    /** Omits the token. */
    @Override
    public String toString() {
      return "IssuedToken[" + userId + "]";
    }
  }

  public record AppointAdminsRequest(@Nullable List<@Nullable String> usernames) {}

  record AppointAdminsResponse(List<String> unknown) {}

  private ApiResponse issueTokens(ApiRequest request) {
    IssueTokensRequest body = request.body(IssueTokensRequest.class);
    List<UserId> ids = requestedUsers(body);
    Duration ttl = ttl(body.expiresIn());
    return switch (credentials.issue(ids, ttl, request.actor())) {
      case IssueResult.Issued(List<Token> tokens) ->
          ApiResponse.ok(
              new IssueTokensResponse(
                  tokens.stream()
                      .map(one -> new IssuedToken(one.userId(), one.accessToken(), ttl.toSeconds()))
                      .toList()));
      case IssueResult.ChainTooLong() ->
          throw ApiException.notAllowed(
              "This token was delegated through too many administrators. Sign in or use an API"
                  + " key.");
      case IssueResult.UnknownUsers(List<UserId> unknown) ->
          throw ApiException.invalid(
              "user_ids contains users that do not exist: "
                  + unknown.subList(0, Math.min(10, unknown.size())));
    };
  }

  private List<UserId> requestedUsers(IssueTokensRequest body) {
    if (body.externalIds() == null) {
      return bounded(body.userIds(), "user_ids").stream()
          .map(id -> RequestFields.user(id, "user_ids"))
          .toList();
    }
    if (body.userIds() != null && !body.userIds().isEmpty()) {
      throw ApiException.invalid("Send either user_ids or external_ids, not both.");
    }
    return externalIds.requireUsers(bounded(body.externalIds(), "external_ids"), "external_ids");
  }

  private ApiResponse appointAdmins(ApiRequest request) {
    List<String> names =
        bounded(request.body(AppointAdminsRequest.class).usernames(), "usernames").stream()
            .map(name -> RequestFields.within("usernames", () -> RequestFields.username(name)))
            .toList();
    if (users.containsGuest(names)) {
      throw AdminUserRoutes.guestAsAdmin();
    }
    UserStore.PromotionResult result =
        users.promoteToAdmin(names, request.actor(), clock.instant());
    SecurityLog.newAdministrators(request, result.promoted());
    return ApiResponse.ok(new AppointAdminsResponse(result.unknown()));
  }

  private Duration ttl(@Nullable Long seconds) {
    if (seconds == null) {
      return defaultTtl;
    }
    if (seconds < 1 || seconds > MAX_TTL.toSeconds()) {
      throw ApiException.invalid("expires_in must be 1 to " + MAX_TTL.toSeconds() + " seconds");
    }
    return Duration.ofSeconds(seconds);
  }

  static <T extends @Nullable Object> List<T> bounded(@Nullable List<T> items, String name) {
    List<T> present = RequestFields.required(items, name);
    if (present.size() > MAX_USERS) {
      throw ApiException.invalid(name + " must have at most " + MAX_USERS + " items");
    }
    return present;
  }
}
