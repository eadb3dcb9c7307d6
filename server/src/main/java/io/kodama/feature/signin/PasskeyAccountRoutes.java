package io.kodama.feature.signin;

import io.kodama.core.api.Arrivals;
import io.kodama.core.auth.AccountName;
import io.kodama.core.auth.TeamRules;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Links;
import io.kodama.core.rest.Routes;
import io.kodama.feature.signin.Accounts.SignUp;
import io.kodama.feature.signin.PasskeyRoutes.Offer;
import io.kodama.feature.signin.passkey.Passkeys;
import io.kodama.feature.signin.passkey.Passkeys.Newcomer;
import io.kodama.feature.signin.session.Grant;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Registers accounts with a passkey instead of a password. */
public final class PasskeyAccountRoutes implements Routes {

  private final Passkeys passkeys;
  private final Accounts accounts;

  private final TeamRules rules;
  private final SignInLimits limits;
  private final Arrivals arrivals;
  private final Links links;

  public PasskeyAccountRoutes(
      Passkeys passkeys,
      Accounts accounts,
      TeamRules rules,
      SignInLimits limits,
      Arrivals arrivals,
      Links links) {
    this.passkeys = passkeys;
    this.accounts = accounts;

    this.rules = rules;
    this.limits = limits;
    this.arrivals = arrivals;
    this.links = links;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.open("POST", "/auth/passkeys/account/new", this::prepare),
        Endpoint.open("POST", "/auth/passkeys/account", this::register));
  }

  public record Wanted(
      @Nullable String username, @Nullable String displayName, @Nullable String invite) {}

  public record NewAccount(
      @Nullable String ticket,
      @Nullable String credential,
      @Nullable String deviceId,
      @Nullable String invite) {}

  /**
   * Rejects early what registration would reject, so that the device does not store an unusable
   * passkey.
   */
  private Answer prepare(Call call) {
    Wanted body = call.body(Wanted.class);
    String username = Fields.newUsername(body.username());
    String displayName =
        body.displayName() == null ? username : Fields.displayName(body.displayName());
    limits.registrationFrom(call);
    Admission admission = Admission.of(rules.now(), body.invite());
    if (!accounts.admits(admission)) {
      throw RegistrationRoutes.notAdmitted(admission);
    }
    if (accounts.exists(username)) {
      throw RegistrationRoutes.nameTaken();
    }
    return Answer.ok(
        Offer.of(
            passkeys.toBegin(
                new AccountName(username, displayName), links.origin(call), rules.now().name())));
  }

  private Answer register(Call call) {
    NewAccount body = call.body(NewAccount.class);
    String ticket = Fields.required(body.ticket(), "ticket");
    String credential = Fields.required(body.credential(), "credential");
    DeviceId device = Fields.deviceOrNull(body.deviceId());
    limits.registrationFrom(call);
    Admission admission = Admission.of(rules.now(), body.invite());
    Newcomer newcomer =
        passkeys
            .newcomer(links.origin(call), ticket, credential, call.client())
            .orElseThrow(PasskeyRoutes::refused);
    SignUp signUp =
        accounts.register(
            newcomer.userId(),
            newcomer.profile(),
            newcomer.passkey(),
            AuthRoutes.origin(call, device),
            admission);
    return switch (signUp) {
      case SignUp.Granted(Grant grant, List<RoomId> rooms) -> {
        AccountLog.newAccount(call, newcomer.profile().username(), grant.user().admin());
        arrivals.tell(grant.user().userId(), rooms);
        yield Answer.created(AuthRoutes.Session.of(grant));
      }
      case SignUp.NotAdmitted() -> throw RegistrationRoutes.notAdmitted(admission);
      case SignUp.Refused refused -> throw RegistrationRoutes.problem(refused);
    };
  }
}
