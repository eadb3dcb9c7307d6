package io.kodama.feature.signin;

import static io.kodama.core.rest.Permission.USER_WRITE;

import io.kodama.core.api.RoomViews.UserView;
import io.kodama.core.audit.Action;
import io.kodama.core.auth.AccountRules;
import io.kodama.core.auth.SignInOrigin;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Profile;
import io.kodama.feature.signin.AccountService.PasswordResetResult;
import io.kodama.feature.signin.AccountService.SignInResult;
import io.kodama.feature.signin.policy.PolicyViolation;
import io.kodama.feature.signin.policy.SignInRules;
import io.kodama.feature.signin.session.RefreshResult;
import io.kodama.feature.signin.session.SessionTokens;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.http.ClientAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sign-in, password reset, token refresh and sign-out. */
public record AuthRoutes(
    AccountService accounts, SignInRules rules, SignInRateLimits limits, SignInFailures failures)
    implements Routes {

  private static final Logger LOG = LoggerFactory.getLogger(AuthRoutes.class);

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.unauthenticated("POST", "/auth/login", this::login)
            .audited(
                Action.SIGNED_IN,
                Action.SIGN_IN_REFUSED,
                Action.USER_CREATED,
                Action.MEMBER_ADDED,
                Action.USER_CHANGED,
                Action.USER_DEACTIVATED,
                Action.USER_REACTIVATED,
                Action.IDENTITY_LINKED),
        Endpoint.unauthenticated("POST", "/auth/reset", this::resetPassword)
            .audited(Action.PASSWORD_RESET, Action.SIGNED_IN, Action.SIGN_IN_REFUSED),
        Endpoint.unauthenticated("POST", "/auth/refresh", this::refresh).audited(Action.SIGNED_OUT),
        Endpoint.of("POST", "/auth/logout", USER_WRITE, this::logout).audited(Action.SIGNED_OUT));
  }

  public record LoginRequest(
      @Nullable String username, @Nullable String password, @Nullable String deviceId) {}

  public record ResetPasswordRequest(
      @Nullable String code, @Nullable String password, @Nullable String deviceId) {}

  public record RefreshRequest(@Nullable String refreshToken) {}

  record SessionResponse(
      UserView user, DeviceId deviceId, String accessToken, String refreshToken, long expiresIn) {

    static SessionResponse of(SessionTokens grant) {
      return new SessionResponse(
          UserView.of(grant.user(), grant.guest() ? Profile.GUEST : Profile.EMPTY),
          grant.deviceId(),
          grant.accessToken(),
          grant.refreshToken(),
          grant.expiresIn().toSeconds());
    }
  }

  private ApiResponse login(ApiRequest request) {
    LoginRequest body = request.body(LoginRequest.class);
    String login = RequestFields.required(body.username(), "username");
    String username = AccountRules.username(login).orElse(null);
    String password = RequestFields.required(body.password(), "password");
    DeviceId device = RequestFields.deviceOrNull(body.deviceId());
    if (username == null) {
      limits.checkInvalidUsername(request);
    } else {
      limits.checkSignIn(username, device, request);
    }
    Consumer<String> rateLimit =
        resolved -> {
          if (username == null
              || !SqlValues.nameKey(resolved).equals(SqlValues.nameKey(username))) {
            limits.checkResolvedUsername(resolved, device, request);
          }
        };
    return toResponse(request, accounts.login(login, password, origin(request, device), rateLimit));
  }

  private ApiResponse toResponse(ApiRequest request, SignInResult signIn) {
    return switch (signIn) {
      case SignInResult.Granted(SessionTokens grant) -> ApiResponse.ok(SessionResponse.of(grant));
      case SignInResult.TwoFactorRequired(String ticket) ->
          throw ApiException.twoFactorRequired(ticket);
      case SignInResult.Rejected(String username) -> throw rejectSignIn(request, username);
      case SignInResult.Busy() -> throw busy();
    };
  }

  private ApiException rejectSignIn(ApiRequest request, String username) {
    failures.record(request, username);
    return rules.policy().ssoOnly()
        ? PolicyViolation.WRONG_PASSWORD_OR_SSO_ONLY.toException()
        : ApiException.of(Code.WRONG_CREDENTIALS, "Incorrect username or password.");
  }

  private ApiResponse resetPassword(ApiRequest request) {
    limits.checkNetwork(request);
    ResetPasswordRequest body = request.body(ResetPasswordRequest.class);
    String code = RequestFields.required(body.code(), "code");
    String password = RequestFields.newPassword(body.password(), "password");
    DeviceId device = RequestFields.deviceOrNull(body.deviceId());
    return switch (accounts.resetPassword(code, password, origin(request, device))) {
      case PasswordResetResult.Done(SignInResult signIn) -> toResponse(request, signIn);
      case PasswordResetResult.PasskeyRequired(String ticket) ->
          throw PolicyViolation.PASSKEY.withTicket(ticket);
      case PasswordResetResult.Rejected() ->
          throw ApiException.of(
              Code.RESET_INVALID,
              "This password reset link is invalid, has expired or was already used. Request a new"
                  + " one.");
      case PasswordResetResult.Managed() -> throw managedPassword();
      case PasswordResetResult.CommonPassword() -> throw commonPassword();
      case PasswordResetResult.Busy() -> throw busy();
    };
  }

  private ApiResponse refresh(ApiRequest request) {
    String token =
        RequestFields.required(request.body(RefreshRequest.class).refreshToken(), "refresh_token");
    return switch (accounts.refresh(token)) {
      case RefreshResult.Granted(SessionTokens grant) -> ApiResponse.ok(SessionResponse.of(grant));
      case RefreshResult.Rejected() -> throw invalidRefreshToken();
      case RefreshResult.Reused(UserId userId) -> {
        LOG.atWarn()
            .addKeyValue("userId", userId)
            .log(
                "Revoked a session because its refresh token was reused; the token may have been"
                    + " stolen");
        throw invalidRefreshToken();
      }
    };
  }

  private ApiResponse logout(ApiRequest request) {
    accounts.logout(
        RequestFields.required(request.body(RefreshRequest.class).refreshToken(), "refresh_token"));
    return ApiResponse.noContent();
  }

  static SignInOrigin origin(ApiRequest request, @Nullable DeviceId device) {
    return new SignInOrigin(device, request.client(), ClientAddress.network(request.address()));
  }

  static ApiException managedPassword() {
    return ApiException.of(
        Code.MANAGED, "Your organization's directory manages this password. Change it there.");
  }

  static ApiException commonPassword() {
    return ApiException.of(
        Code.COMMON_PASSWORD, "This password is too common. Choose a stronger password.");
  }

  private static ApiException invalidRefreshToken() {
    return ApiException.of(
        Code.INVALID_REFRESH_TOKEN,
        "The refresh token is invalid, has expired or was already used. Sign in again.");
  }

  static ApiException busy() {
    return ApiException.busy(
        "The server is handling too many sign-ins or cannot reach the user directory. Try again later.",
        Duration.ofSeconds(2));
  }
}
