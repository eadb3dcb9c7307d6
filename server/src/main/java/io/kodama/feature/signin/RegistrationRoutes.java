package io.kodama.feature.signin;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.MembershipPublisher;
import io.kodama.core.api.SettingsUpdate;
import io.kodama.core.audit.Action;
import io.kodama.core.auth.AccountName;
import io.kodama.core.auth.AccountRules;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Actor;
import io.kodama.feature.signin.AuthRoutes.SessionResponse;
import io.kodama.feature.signin.RegistrationService.RegistrationResult;
import io.kodama.feature.signin.policy.SignInPolicy;
import io.kodama.model.DeviceId;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.config.TeamConfig.RegistrationPolicy;
import io.kodama.platform.config.TeamOverrides;
import io.kodama.platform.http.ErrorReason;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Registration: initial server setup, registration by invitation, and open registration. */
public record RegistrationRoutes(
    RegistrationService registrations,
    SetupGuard setup,
    TeamSettingsService teamSettings,
    BooleanSupplier emailEnabled,
    Supplier<Optional<DemoSignIn>> demo,
    SignInRateLimits limits,
    MembershipPublisher membershipPublisher)
    implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.unauthenticated("GET", "/server", this::getServerInfo),
        Endpoint.unauthenticated("POST", "/server", this::setUp)
            .audited(
                Action.USER_REGISTERED,
                Action.SIGNED_IN,
                Action.SETTINGS_CHANGED,
                Action.MEMBER_ADDED),
        Endpoint.unauthenticated("POST", "/auth/register", this::register)
            .audited(Action.USER_REGISTERED, Action.SIGNED_IN, Action.MEMBER_ADDED),
        Endpoint.unauthenticated("POST", "/auth/claim", this::claim)
            .audited(Action.ACCOUNT_CLAIMED, Action.SIGNED_IN, Action.MEMBER_ADDED));
  }

  public record RegisterRequest(
      @Nullable String username,
      @Nullable String password,
      @Nullable String displayName,
      @Nullable String deviceId,
      @Nullable String invite,
      @Nullable String setupCode) {}

  public record ClaimRequest(
      @Nullable String invite, @Nullable String password, @Nullable String deviceId) {}

  /**
   * @param name the team name
   */
  public record SetupRequest(
      @Nullable String username,
      @Nullable String password,
      @Nullable String displayName,
      @Nullable String deviceId,
      @Nullable String name,
      @Nullable String registration,
      @Nullable String email,
      @Nullable String setupCode) {

    RegisterRequest account() {
      return new RegisterRequest(username, password, displayName, deviceId, null, setupCode);
    }

    TeamOverrides choices() {
      return new SettingsUpdate(
              name, registration, null, null, null, null, null, null, null, null, null, null)
          .choices();
    }
  }

  /**
   * @param first whether the server has no administrator yet
   * @param setupCodeRequired whether this caller needs a code to create the first administrator
   * @param email whether the server can email links, such as for a password reset
   * @param meetings whether users can start external meetings
   * @param emailDomains the domains whose addresses may register through {@code POST
   *     /auth/register/email}
   * @param fixed the setup fields that are already set by configuration files or the environment
   */
  record ServerInfo(
      String name,
      String registration,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean first,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean setupCodeRequired,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean email,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean meetings,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> emailDomains,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> fixed,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SignInOptions signIn,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable DemoSignIn demo) {}

  /** The part of the sign-in policy that the sign-in pages need. */
  record SignInOptions(
      boolean ssoOnly, boolean exemptGuests, boolean ssoRegistration, int minPasswordLength) {
    private static final SignInOptions DEFAULT =
        new SignInOptions(false, true, false, AccountRules.MIN_PASSWORD_LENGTH);

    /** Returns null for the defaults. */
    static @Nullable SignInOptions of(SignInPolicy policy) {
      var options =
          new SignInOptions(
              policy.ssoOnly(),
              policy.exemptGuests(),
              policy.ssoRegistration(),
              policy.minPasswordLength());
      return options.equals(DEFAULT) ? null : options;
    }
  }

  private ApiResponse getServerInfo(ApiRequest request) {
    TeamConfig settings = teamSettings.current();
    boolean first = registrations.hasNoAdmin();
    SignInPolicy policy = registrations.rules().policy();
    return ApiResponse.ok(
        new ServerInfo(
            settings.name(),
            ApiJson.wireName(settings.registration()),
            first,
            first && SetupGuard.needsCode(request),
            emailEnabled.getAsBoolean(),
            teamSettings.meetingUrlTemplate().isPresent(),
            settings.registration() == RegistrationPolicy.OPEN
                ? settings.emailDomains()
                : List.of(),
            first ? SettingsUpdate.fieldNames(teamSettings.fixed()) : List.of(),
            SignInOptions.of(policy),
            demo.get().orElse(null)));
  }

  /** Creates the first administrator. Only one of several concurrent requests succeeds. */
  private ApiResponse setUp(ApiRequest request) {
    limits.checkNetwork(request);
    SetupRequest body = request.body(SetupRequest.class);
    TeamOverrides choices = body.choices();
    NewAccount account = NewAccount.of(body.account());
    String email = RequestFields.email(Objects.requireNonNullElse(body.email(), ""));
    if (!registrations.hasNoAdmin()) {
      throw alreadySetUp();
    }
    setup.requireOperator(request, body.setupCode(), Code.NOT_ALLOWED);
    return switch (signUp(
        request, account, new RegistrationGrant.FirstUser(email.isEmpty() ? null : email))) {
      case RegistrationResult.Created created -> {
        teamSettings.update(
            choices, new Actor(created.user().userId(), null, request.clientAddress()));
        yield ApiResponse.created(SessionResponse.of(registrations.signIn(created)));
      }
      case RegistrationResult.NotAdmitted() -> throw alreadySetUp();
      case RegistrationResult.Rejected rejected -> throw toProblem(rejected);
    };
  }

  private static ApiException alreadySetUp() {
    return ApiException.of(
        Code.ALREADY_SET_UP, "This server is already set up and has an administrator.");
  }

  private ApiResponse register(ApiRequest request) {
    limits.checkNetwork(request);
    RegisterRequest body = request.body(RegisterRequest.class);
    NewAccount account = NewAccount.of(body);
    setup.checkRegistration(request, body.setupCode());
    RegistrationGrant registrationGrant = RegistrationGrant.of(teamSettings, body.invite());
    return toResponse(signUp(request, account, registrationGrant), registrationGrant);
  }

  private ApiResponse claim(ApiRequest request) {
    limits.checkNetwork(request);
    ClaimRequest body = request.body(ClaimRequest.class);
    var grant =
        RegistrationGrant.Invited.of(teamSettings, RequestFields.required(body.invite(), "invite"));
    String password = RequestFields.newPassword(body.password(), "password");
    DeviceId device = RequestFields.deviceOrNull(body.deviceId());
    return toResponse(
        registrations.claim(grant, password, AuthRoutes.origin(request, device)), grant);
  }

  private ApiResponse toResponse(RegistrationResult result, RegistrationGrant registrationGrant) {
    return switch (result) {
      case RegistrationResult.Created created -> {
        membershipPublisher.publishJoined(created.user().userId(), created.rooms());
        yield ApiResponse.created(SessionResponse.of(registrations.signIn(created)));
      }
      case RegistrationResult.NotAdmitted() -> throw registrationDenied(registrationGrant);
      case RegistrationResult.Rejected rejected -> throw toProblem(rejected);
    };
  }

  /** The validated account fields of a request. */
  private record NewAccount(AccountName name, String password, @Nullable DeviceId device) {

    static NewAccount of(RegisterRequest body) {
      String username = RequestFields.newUsername(body.username());
      String password = RequestFields.newPassword(body.password(), "password");
      String displayName =
          body.displayName() == null ? username : RequestFields.displayName(body.displayName());
      return new NewAccount(
          new AccountName(username, displayName),
          password,
          RequestFields.deviceOrNull(body.deviceId()));
    }
  }

  private RegistrationResult signUp(
      ApiRequest request, NewAccount account, RegistrationGrant registrationGrant) {
    String username = account.name().username();
    limits.checkRegistration(username, request);
    RegistrationResult signUp =
        registrations.register(
            account.name(),
            account.password(),
            AuthRoutes.origin(request, account.device()),
            registrationGrant);
    if (signUp instanceof RegistrationResult.Created created) {
      SecurityLog.newAccount(request, username, created.user().admin());
    }
    return signUp;
  }

  static ApiException usernameTaken() {
    return ApiException.of(Code.USERNAME_TAKEN, "This username is taken. Choose another username.");
  }

  static ApiException registrationDenied(RegistrationGrant registrationGrant) {
    return registrationGrant instanceof RegistrationGrant.Invited
        ? ApiException.of(
            Code.INVITE_INVALID, "The invitation is invalid or has expired. Ask for a new one.")
        : ApiException.of(
            Code.REGISTRATION_CLOSED,
            "Registration on this server is closed, or requires an invitation or a verified email"
                + " address.");
  }

  static ApiException toProblem(RegistrationResult.Rejected rejected) {
    return switch (rejected) {
      case RegistrationResult.UsernameTaken() -> usernameTaken();
      case RegistrationResult.AccountExists() ->
          ApiException.of(
                  Code.INVITE_INVALID,
                  "An account already has the invited email address. Open the invitation again to sign in to it or choose its password.")
              .withReason(ErrorReason.ACCOUNT_EXISTS);
      case RegistrationResult.CommonPassword() -> AuthRoutes.commonPassword();
      case RegistrationResult.Busy() -> AuthRoutes.busy();
    };
  }
}
