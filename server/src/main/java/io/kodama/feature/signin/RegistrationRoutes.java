package io.kodama.feature.signin;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.Arrivals;
import io.kodama.core.api.SettingsUpdate;
import io.kodama.core.auth.AccountName;
import io.kodama.core.auth.TeamRules;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Json;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Problem.Code;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Actor;
import io.kodama.feature.signin.Accounts.SignUp;
import io.kodama.feature.signin.AuthRoutes.Session;
import io.kodama.feature.signin.session.Grant;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.platform.config.TeamChoices;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.config.TeamConfig.Registration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Registration: initial server setup, registration by invitation, and open registration. */
public final class RegistrationRoutes implements Routes {

  private final Accounts accounts;
  private final TeamRules rules;
  private final boolean sendsLetters;
  private final SignInLimits limits;
  private final Arrivals arrivals;

  public RegistrationRoutes(
      Accounts accounts,
      TeamRules rules,
      boolean sendsLetters,
      SignInLimits limits,
      Arrivals arrivals) {

    this.accounts = accounts;
    this.rules = rules;
    this.sendsLetters = sendsLetters;
    this.limits = limits;
    this.arrivals = arrivals;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.open("GET", "/server", this::look),
        Endpoint.open("POST", "/server", this::setUp),
        Endpoint.open("POST", "/auth/register", this::register));
  }

  public record NewAccount(
      @Nullable String username,
      @Nullable String password,
      @Nullable String displayName,
      @Nullable String deviceId,
      @Nullable String invite) {}

  /**
   * @param name the team name
   */
  public record FirstAccount(
      @Nullable String username,
      @Nullable String password,
      @Nullable String displayName,
      @Nullable String deviceId,
      @Nullable String name,
      @Nullable String registration) {

    NewAccount account() {
      return new NewAccount(username, password, displayName, deviceId, null);
    }

    TeamChoices choices() {
      return new SettingsUpdate(
              name, registration, null, null, null, null, null, null, null, null, null)
          .choices();
    }
  }

  /**
   * @param first whether the server has no administrator yet
   * @param email whether the server can email links, such as for a password reset
   * @param emailDomains the domains whose addresses may register through {@code POST
   *     /auth/register/letter}
   * @param fixed the setup fields that are already set by configuration files or the environment
   */
  record Door(
      String name,
      String registration,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean first,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean email,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> emailDomains,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> fixed) {}

  private Answer look(Call call) {
    TeamConfig now = rules.now();
    boolean first = accounts.admits(new Admission.First());
    return Answer.ok(
        new Door(
            now.name(),
            Json.wireName(now.registration()),
            first,
            sendsLetters,
            now.registration() == Registration.OPEN ? now.emailDomains() : List.of(),
            first ? SettingsUpdate.names(rules.fixed()) : List.of()));
  }

  /** Creates the first administrator. Only one of several concurrent requests succeeds. */
  private Answer setUp(Call call) {
    limits.registrationFrom(call);
    FirstAccount body = call.body(FirstAccount.class);
    TeamChoices choices = body.choices();
    return switch (signUp(call, body.account(), new Admission.First())) {
      case SignUp.Granted(Grant grant, _) -> {
        rules.change(choices, new Actor(grant.user().userId(), null, call.clientAddress()));
        yield Answer.created(Session.of(grant));
      }
      case SignUp.NotAdmitted() ->
          throw Problem.of(Code.ALREADY_SET_UP, "somebody administers this server");
      case SignUp.Refused refused -> throw problem(refused);
    };
  }

  private Answer register(Call call) {
    limits.registrationFrom(call);
    NewAccount body = call.body(NewAccount.class);
    Admission admission = Admission.of(rules.now(), body.invite());
    return switch (signUp(call, body, admission)) {
      case SignUp.Granted(Grant grant, List<RoomId> rooms) -> {
        arrivals.tell(grant.user().userId(), rooms);
        yield Answer.created(Session.of(grant));
      }
      case SignUp.NotAdmitted() -> throw notAdmitted(admission);
      case SignUp.Refused refused -> throw problem(refused);
    };
  }

  private SignUp signUp(Call call, NewAccount body, Admission admission) {
    String username = Fields.newUsername(body.username());
    String password = Fields.newPassword(body.password(), "password");
    String displayName =
        body.displayName() == null ? username : Fields.displayName(body.displayName());
    DeviceId device = Fields.deviceOrNull(body.deviceId());
    limits.registrationAs(username, call);
    SignUp signUp =
        accounts.register(
            new AccountName(username, displayName),
            password,
            AuthRoutes.origin(call, device),
            admission);
    if (signUp instanceof SignUp.Granted(Grant grant, _)) {
      AccountLog.newAccount(call, username, grant.user().admin());
    }
    return signUp;
  }

  static Problem nameTaken() {
    return Problem.of(Code.USERNAME_TAKEN, "somebody has this user name");
  }

  static Problem notAdmitted(Admission admission) {
    return admission instanceof Admission.Invited
        ? Problem.of(Code.INVITE_INVALID, "the invitation is not good, or not any more")
        : Problem.of(
            Code.REGISTRATION_CLOSED,
            "this server lets in who is invited or proves an e-mail address, or nobody");
  }

  static Problem problem(SignUp.Refused refused) {
    return switch (refused) {
      case SignUp.NameTaken() -> nameTaken();
      case SignUp.CommonPassword() -> AuthRoutes.commonPassword();
      case SignUp.Busy() -> AuthRoutes.busy();
    };
  }
}
