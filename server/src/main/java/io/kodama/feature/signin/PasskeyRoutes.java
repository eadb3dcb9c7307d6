package io.kodama.feature.signin;

import static io.kodama.core.rest.Permission.USER_READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.Exemption;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.PublicUrls;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.user.Authentication;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.passkey.PasskeyCeremony;
import io.kodama.feature.signin.passkey.PasskeyService;
import io.kodama.feature.signin.passkey.PasskeyStore.Passkey;
import io.kodama.feature.signin.passkey.PasskeyStore.StoredPasskey;
import io.kodama.feature.signin.policy.SignInRules;
import io.kodama.feature.signin.session.SessionService;
import io.kodama.feature.signin.session.SessionTokens;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Signs users in with passkeys, and adds and removes passkeys. */
public record PasskeyRoutes(
    PasskeyService passkeys,
    AccountService accounts,
    SessionService sessions,
    SignInRules rules,
    InstantSource clock,
    UserStore users,
    TeamSettingsService teamSettings,
    Reauthenticator reauthenticator,
    SignInRateLimits limits,
    PublicUrls links,
    SignInFailures failures)
    implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.unauthenticated("POST", "/auth/passkeys/options", this::authenticationOptions)
            .notAudited(Exemption.AUTHENTICATION_STEP),
        Endpoint.unauthenticated("POST", "/auth/passkeys/sign-in", this::signIn)
            .audited(Action.SIGNED_IN, Action.SIGN_IN_REFUSED, Action.PASSWORD_RESET),
        Endpoint.of("GET", "/auth/passkeys", USER_READ, this::list),
        Endpoint.of("POST", "/auth/passkeys/new", USER_WRITE, this::creationOptions)
            .notAudited(Exemption.AUTHENTICATION_STEP),
        Endpoint.of("POST", "/auth/passkeys", USER_WRITE, this::add).audited(Action.PASSKEY_ADDED),
        Endpoint.of("DELETE", "/auth/passkeys/:passkey_id", USER_WRITE, this::delete)
            .audited(Action.PASSKEY_REMOVED));
  }

  record OptionsResponse(String options, String ticket) {

    static OptionsResponse of(PasskeyCeremony ceremony) {
      return new OptionsResponse(ceremony.options(), ceremony.ticket());
    }
  }

  /**
   * @param resetTicket the ticket of a password reset that waits for a second factor
   */
  public record SignInRequest(
      @Nullable String ticket,
      @Nullable String credential,
      @Nullable String deviceId,
      @Nullable String resetTicket) {}

  /** A credential created by the browser, with the ticket of its challenge. */
  public record AddPasskeyRequest(@Nullable String ticket, @Nullable String credential) {}

  record PasskeyView(
      String passkeyId, String client, Instant createdAt, @Nullable Instant lastUsedAt) {

    static PasskeyView of(Passkey passkey) {
      return new PasskeyView(
          Long.toString(passkey.id()), passkey.name(), passkey.createdAt(), passkey.lastUsedAt());
    }
  }

  record PasskeyList(List<PasskeyView> passkeys) {}

  private ApiResponse authenticationOptions(ApiRequest request) {
    return ApiResponse.ok(
        OptionsResponse.of(passkeys.authenticationOptions(links.origin(request))));
  }

  private ApiResponse signIn(ApiRequest request) {
    SignInRequest body = request.body(SignInRequest.class);
    String ticket = RequestFields.required(body.ticket(), "ticket");
    String credential = RequestFields.required(body.credential(), "credential");
    DeviceId device = RequestFields.deviceOrNull(body.deviceId());
    limits.checkNetwork(request);
    Optional<StoredPasskey> passkey = passkeys.verify(links.origin(request), ticket, credential);
    if (passkey.isEmpty()) {
      failures.record(request, "");
      throw passkeyRejected();
    }
    UserId user = passkey.get().userId();
    if (body.resetTicket() != null) {
      return completeReset(request, body.resetTicket(), user, device);
    }
    SessionTokens grant =
        sessions
            .start(
                user,
                AuthRoutes.origin(request, device),
                Authentication.of(Authentication.Method.PASSKEY, clock.instant()),
                passkey.get().epoch())
            .orElseThrow(
                () ->
                    failures.deactivated(
                        request, users.find(user).map(UserStore.User::username).orElse("")));
    return ApiResponse.ok(AuthRoutes.SessionResponse.of(grant));
  }

  /** Changes the password if the reset belongs to the owner of the verified passkey. */
  private ApiResponse completeReset(
      ApiRequest request, String ticket, UserId owner, @Nullable DeviceId device) {
    Optional<SessionTokens> grant =
        accounts
            .findPendingReset(ticket)
            .filter(reset -> reset.signIn().user().equals(owner))
            .flatMap(
                reset ->
                    accounts.completeReset(
                        reset,
                        AuthRoutes.origin(
                            request, device == null ? reset.signIn().device() : device)));
    if (grant.isEmpty()) {
      failures.record(request, "");
      throw passkeyRejected();
    }
    return ApiResponse.ok(AuthRoutes.SessionResponse.of(grant.get()));
  }

  static ApiException passkeyRejected() {
    return ApiException.of(
        Code.PASSKEY_REFUSED, "The passkey was not recognized, or the request expired. Try again.");
  }

  private ApiResponse creationOptions(ApiRequest request) {
    rules.requireLocalSignIn(request.userId());
    reauthenticator.require(request);
    User user = users.find(request.userId()).orElseThrow(() -> ApiException.notFound("user"));
    return ApiResponse.ok(
        OptionsResponse.of(
            passkeys.creationOptions(user, links.origin(request), teamSettings.current().name())));
  }

  private ApiResponse add(ApiRequest request) {
    AddPasskeyRequest body = request.body(AddPasskeyRequest.class);
    String ticket = RequestFields.required(body.ticket(), "ticket");
    String credential = RequestFields.required(body.credential(), "credential");
    boolean added =
        passkeys.add(
            request.userId(),
            links.origin(request),
            ticket,
            credential,
            request.client(),
            request.actor());
    if (!added) {
      throw passkeyRejected();
    }
    return ApiResponse.noContent();
  }

  private ApiResponse list(ApiRequest request) {
    return ApiResponse.ok(
        new PasskeyList(passkeys.list(request.userId()).stream().map(PasskeyView::of).toList()));
  }

  private ApiResponse delete(ApiRequest request) {
    return switch (passkeys.delete(
        request.userId(), request.idInPath("passkey_id"), rules, request.actor())) {
      case DONE -> ApiResponse.noContent();
      case UNKNOWN -> throw ApiException.notFound("passkey");
      case ONLY_WAY -> throw onlySignInMethod();
    };
  }

  static ApiException onlySignInMethod() {
    return ApiException.of(
        Code.ONLY_WAY_IN, "This is your only sign-in method. Set a password first.");
  }
}
