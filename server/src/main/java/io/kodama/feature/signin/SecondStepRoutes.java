package io.kodama.feature.signin;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;
import static io.kodama.core.rest.Permission.USER_READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import io.kodama.core.audit.AuditStore;
import io.kodama.core.audit.AuditStore.Action;
import io.kodama.core.auth.TeamRules;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Limits;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Problem.Code;
import io.kodama.core.rest.Routes;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.session.Grant;
import io.kodama.feature.signin.twofactor.SecondStepStore.SecondStep;
import io.kodama.feature.signin.twofactor.SecondSteps;
import io.kodama.feature.signin.twofactor.SecondSteps.Setup;
import io.kodama.feature.signin.twofactor.SecondSteps.Waiting;
import io.kodama.model.UserId;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Two-factor authentication: enrollment, sign-in with a code, and disabling it. */
public final class SecondStepRoutes implements Routes {

  private final SecondSteps secondSteps;
  private final Accounts accounts;
  private final UserStore users;
  private final TeamRules rules;
  private final PasswordProof proof;
  private final Limits limits;
  private final SignInLimits signInLimits;
  private final AuditStore audit;
  private final InstantSource clock;

  public SecondStepRoutes(
      SecondSteps secondSteps,
      Accounts accounts,
      UserStore users,
      TeamRules rules,
      PasswordProof proof,
      Limits limits,
      SignInLimits signInLimits,
      AuditStore audit,
      InstantSource clock) {
    this.secondSteps = secondSteps;
    this.accounts = accounts;
    this.users = users;
    this.rules = rules;
    this.proof = proof;
    this.limits = limits;
    this.signInLimits = signInLimits;
    this.audit = audit;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.open("POST", "/auth/second-step/sign-in", this::signIn),
        Endpoint.of("GET", "/auth/second-step", USER_READ, this::look),
        Endpoint.of("POST", "/auth/second-step", USER_WRITE, this::prepare),
        Endpoint.of("PUT", "/auth/second-step", USER_WRITE, this::turnOn),
        Endpoint.of("POST", "/auth/second-step/end", USER_WRITE, this::turnOff),
        Endpoint.of("DELETE", "/admin/users/:user_id/second-step", ADMIN_MANAGE, this::takeAway));
  }

  public record Typed(@Nullable String ticket, @Nullable String code) {}

  /**
   * @param password whether the user has a password, which two-factor authentication requires
   */
  record State(boolean on, int recoveryCodes, boolean password) {}

  record SetupView(String secret, String url, String ticket) {}

  record RecoveryCodes(List<String> recoveryCodes) {}

  private Answer signIn(Call call) {
    Typed body = call.body(Typed.class);
    String ticket = Fields.required(body.ticket(), "ticket");
    String code = Fields.required(body.code(), "code");
    Waiting waiting = secondSteps.waiting(ticket).orElseThrow(SecondStepRoutes::tooLate);
    String username = waiting.user().username();
    signInLimits.secondStep(username, call);
    Optional<Grant> grant =
        secondSteps.signIn(ticket, waiting, code, AuthRoutes.origin(call, waiting.device()));
    if (grant.isEmpty()) {
      AccountLog.failedSignIn(call, username, true);
      audit.add(call.actor(), Action.SIGN_IN_REFUSED, username, clock.instant());
      throw wrongCode();
    }
    return Answer.ok(AuthRoutes.Session.of(grant.get()));
  }

  private static Problem tooLate() {
    return Problem.of(Code.IDENTITY_INVALID, "it took too long; begin with the password again");
  }

  private static Problem wrongCode() {
    return Problem.of(Code.WRONG_CODE, "this is no code of now, or it was used before");
  }

  private Answer look(Call call) {
    Optional<SecondStep> second = secondSteps.of(call.userId());
    return Answer.ok(
        new State(
            second.isPresent(),
            second.map(SecondStep::recoveryCodes).orElse(0),
            accounts.hasPassword(call.userId())));
  }

  private Answer prepare(Call call) {
    proof.require(call);
    User user = users.find(call.userId()).orElseThrow(() -> Problem.notFound("user"));
    Setup setup = secondSteps.prepare(user, rules.now().name());
    return Answer.ok(new SetupView(setup.secret(), setup.url(), setup.ticket()));
  }

  private Answer turnOn(Call call) {
    Typed body = call.body(Typed.class);
    String ticket = Fields.required(body.ticket(), "ticket");
    String code = Fields.required(body.code(), "code");
    limits.passwordBy(call.userId());
    return secondSteps
        .turnOn(call.userId(), ticket, code, call.actor())
        .map(codes -> Answer.ok(new RecoveryCodes(codes)))
        .orElseThrow(SecondStepRoutes::wrongCode);
  }

  private Answer turnOff(Call call) {
    proof.require(call);
    secondSteps.turnOff(call.userId(), call.actor());
    return Answer.done();
  }

  private Answer takeAway(Call call) {
    UserId user = call.userInPath();
    if (users.find(user).filter(found -> !found.isFormer()).isEmpty()) {
      throw Problem.notFound("user");
    }
    secondSteps.turnOff(user, call.actor());
    return Answer.done();
  }
}
