package io.kodama.feature.signin;

import static io.kodama.core.rest.Permission.USER_READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.Exemption;
import io.kodama.core.auth.SignInOrigin;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.policy.SignInRules;
import io.kodama.feature.signin.session.PendingSignIn;
import io.kodama.feature.signin.session.SessionTokens;
import io.kodama.feature.signin.twofactor.TwoFactorService;
import io.kodama.feature.signin.twofactor.TwoFactorService.EnrollmentDetails;
import io.kodama.feature.signin.twofactor.TwoFactorStore.Enrollment;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Two-factor authentication: enrollment, sign-in with a code, and disabling it. */
public record TwoFactorRoutes(
    TwoFactorService twoFactor,
    AccountService accounts,
    UserStore users,
    SignInRules rules,
    TeamSettingsService teamSettings,
    Reauthenticator reauthenticator,
    ApiRateLimits limits,
    SignInRateLimits signInLimits,
    SignInFailures failures)
    implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.unauthenticated("POST", "/auth/two-factor/sign-in", this::signIn)
            .audited(
                Action.SIGNED_IN,
                Action.SIGN_IN_REFUSED,
                Action.RECOVERY_CODE_USED,
                Action.PASSWORD_RESET)
            .alsoAt("/auth/second-step/sign-in"),
        Endpoint.of("GET", "/auth/two-factor", USER_READ, this::getStatus)
            .alsoAt("/auth/second-step"),
        Endpoint.of("POST", "/auth/two-factor", USER_WRITE, this::startEnrollment)
            .notAudited(Exemption.AUTHENTICATION_STEP)
            .alsoAt("/auth/second-step"),
        Endpoint.of("PUT", "/auth/two-factor", USER_WRITE, this::enable)
            .audited(Action.SECOND_STEP_ON)
            .alsoAt("/auth/second-step"),
        Endpoint.of("POST", "/auth/two-factor/end", USER_WRITE, this::disable)
            .audited(Action.SECOND_STEP_OFF, Action.RECOVERY_CODE_USED)
            .alsoAt("/auth/second-step/end"));
  }

  public record CodeRequest(@Nullable String ticket, @Nullable String code) {}

  /**
   * @param password whether the user has a password, which two-factor authentication requires
   * @param ssoOnly whether the user must use single sign-on
   */
  record TwoFactorStatus(
      boolean on,
      int recoveryCodes,
      boolean password,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean ssoOnly) {}

  record SetupView(String secret, String url, String ticket) {}

  record RecoveryCodesResponse(List<String> recoveryCodes) {}

  private ApiResponse signIn(ApiRequest request) {
    CodeRequest body = request.body(CodeRequest.class);
    String ticket = RequestFields.required(body.ticket(), "ticket");
    String code = RequestFields.required(body.code(), "code");
    Optional<PendingReset> reset = accounts.findPendingReset(ticket);
    PendingSignIn pending =
        reset
            .map(PendingReset::signIn)
            .or(() -> twoFactor.findPendingSignIn(ticket))
            .orElseThrow(TwoFactorRoutes::ticketExpired);
    String username =
        users.find(pending.user()).orElseThrow(TwoFactorRoutes::ticketExpired).username();
    signInLimits.checkTwoFactorCode(username, request);
    SignInOrigin origin = AuthRoutes.origin(request, pending.device());
    Optional<SessionTokens> grant;
    if (reset.isEmpty()) {
      grant = twoFactor.signIn(ticket, pending, code, origin);
    } else if (twoFactor.verify(ticket, pending, code, origin)) {
      grant = accounts.completeReset(reset.get(), origin);
    } else {
      grant = Optional.empty();
    }
    if (grant.isEmpty()) {
      failures.record(request, username);
      throw wrongCode();
    }
    return ApiResponse.ok(AuthRoutes.SessionResponse.of(grant.get()));
  }

  static ApiException ticketExpired() {
    return ApiException.of(
        Code.IDENTITY_INVALID, "The sign-in attempt has expired. Enter your password again.");
  }

  static ApiException wrongCode() {
    return ApiException.of(
        Code.WRONG_CODE, "The code is incorrect, has expired or was already used.");
  }

  private ApiResponse getStatus(ApiRequest request) {
    Optional<Enrollment> enrollment = twoFactor.findEnrollment(request.userId());
    return ApiResponse.ok(
        new TwoFactorStatus(
            enrollment.isPresent(),
            enrollment.map(Enrollment::recoveryCodes).orElse(0),
            accounts.hasPassword(request.userId()),
            rules.requiresSso(request.userId())));
  }

  private ApiResponse startEnrollment(ApiRequest request) {
    reauthenticator.require(request);
    User user = users.find(request.userId()).orElseThrow(() -> ApiException.notFound("user"));
    EnrollmentDetails setup = twoFactor.startEnrollment(user, teamSettings.current().name());
    return ApiResponse.ok(new SetupView(setup.secret(), setup.url(), setup.ticket()));
  }

  private ApiResponse enable(ApiRequest request) {
    CodeRequest body = request.body(CodeRequest.class);
    String ticket = RequestFields.required(body.ticket(), "ticket");
    String code = RequestFields.required(body.code(), "code");
    limits.checkPasswordAttempt(request.userId());
    return twoFactor
        .enable(request.userId(), ticket, code, request.actor())
        .map(codes -> ApiResponse.ok(new RecoveryCodesResponse(codes)))
        .orElseThrow(TwoFactorRoutes::wrongCode);
  }

  private ApiResponse disable(ApiRequest request) {
    reauthenticator.require(request);
    twoFactor.disable(request.userId(), request.actor());
    return ApiResponse.noContent();
  }
}
