package io.kodama.feature.signin;

import static io.kodama.core.rest.Permission.USER_WRITE;

import io.kodama.core.api.RoomViews.UserView;
import io.kodama.core.audit.AuditStore;
import io.kodama.core.audit.AuditStore.Action;
import io.kodama.core.auth.AccountRules;
import io.kodama.core.auth.Origin;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Problem.Code;
import io.kodama.core.rest.Routes;
import io.kodama.feature.signin.Accounts.Reset;
import io.kodama.feature.signin.Accounts.SignIn;
import io.kodama.feature.signin.session.Grant;
import io.kodama.feature.signin.session.Renewal;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import io.kodama.platform.http.ClientAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sign-in, password reset, token refresh and sign-out. */
public final class AuthRoutes implements Routes {

  private static final Logger LOG = LoggerFactory.getLogger(AuthRoutes.class);

  private final Accounts accounts;
  private final SignInLimits limits;
  private final AuditStore audit;
  private final InstantSource clock;

  public AuthRoutes(Accounts accounts, SignInLimits limits, AuditStore audit, InstantSource clock) {
    this.accounts = accounts;
    this.limits = limits;
    this.audit = audit;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.open("POST", "/auth/login", this::login),
        Endpoint.open("POST", "/auth/reset", this::reset),
        Endpoint.open("POST", "/auth/refresh", this::refresh),
        Endpoint.of("POST", "/auth/logout", USER_WRITE, this::logout));
  }

  public record Login(
      @Nullable String username, @Nullable String password, @Nullable String deviceId) {}

  public record NewPassword(
      @Nullable String code, @Nullable String password, @Nullable String deviceId) {}

  public record Refresh(@Nullable String refreshToken) {}

  record Session(
      UserView user, DeviceId deviceId, String accessToken, String refreshToken, long expiresIn) {

    static Session of(Grant grant) {
      return new Session(
          UserView.of(grant.user()),
          grant.deviceId(),
          grant.accessToken(),
          grant.refreshToken(),
          grant.expiresIn().toSeconds());
    }
  }

  private Answer login(Call call) {
    Login body = call.body(Login.class);
    String username =
        AccountRules.username(Fields.required(body.username(), "username")).orElse(null);
    String password = Fields.required(body.password(), "password");
    DeviceId device = Fields.deviceOrNull(body.deviceId());
    if (username == null) {
      limits.signInAsNobody(call);
      throw refused(call, "", false);
    }
    limits.signIn(username, device, call);
    return entered(call, username, accounts.login(username, password, origin(call, device)));
  }

  private Answer entered(Call call, String username, SignIn signIn) {
    return switch (signIn) {
      case SignIn.Granted(Grant grant) -> Answer.ok(Session.of(grant));
      case SignIn.SecondStep(String ticket) -> throw Problem.secondStep(ticket);
      case SignIn.Refused(boolean userExists) -> throw refused(call, username, userExists);
      case SignIn.Busy() -> throw busy();
    };
  }

  private Problem refused(Call call, String username, boolean userExists) {
    AccountLog.failedSignIn(call, username, userExists);
    audit.add(call.actor(), Action.SIGN_IN_REFUSED, userExists ? username : "", clock.instant());
    return Problem.of(Code.WRONG_CREDENTIALS, "no user has this name and this password");
  }

  private Answer reset(Call call) {
    limits.registrationFrom(call);
    NewPassword body = call.body(NewPassword.class);
    String code = Fields.required(body.code(), "code");
    String password = Fields.newPassword(body.password(), "password");
    DeviceId device = Fields.deviceOrNull(body.deviceId());
    return switch (accounts.resetPassword(code, password, origin(call, device))) {
      case Reset.Done(SignIn signIn) -> entered(call, "", signIn);
      case Reset.Refused() ->
          throw Problem.of(Code.RESET_INVALID, "the link was used, has expired or never was one");
      case Reset.CommonPassword() -> throw commonPassword();
      case Reset.Busy() -> throw busy();
    };
  }

  private Answer refresh(Call call) {
    String token = Fields.required(call.body(Refresh.class).refreshToken(), "refresh_token");
    return switch (accounts.refresh(token)) {
      case Renewal.Granted(Grant grant) -> Answer.ok(Session.of(grant));
      case Renewal.Refused() -> throw invalidRefreshToken();
      case Renewal.Reused(UserId userId) -> {
        LOG.atWarn()
            .addKeyValue("userId", userId)
            .log("a refresh token was used twice: somebody has a copy, and the sign-in is ended");
        throw invalidRefreshToken();
      }
    };
  }

  private Answer logout(Call call) {
    accounts.logout(Fields.required(call.body(Refresh.class).refreshToken(), "refresh_token"));
    return Answer.done();
  }

  static Origin origin(Call call, @Nullable DeviceId device) {
    return new Origin(device, call.client(), ClientAddress.network(call.address()));
  }

  static Problem commonPassword() {
    return Problem.of(
        Code.COMMON_PASSWORD, "this password is among the first that anybody would try");
  }

  private static Problem invalidRefreshToken() {
    return Problem.of(
        Code.INVALID_REFRESH_TOKEN, "the refresh token is unknown, used or no longer good");
  }

  static Problem busy() {
    return Problem.busy("too many sign-ins at once", Duration.ofSeconds(2));
  }
}
