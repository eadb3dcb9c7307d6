package io.kodama.feature.signin;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;
import static io.kodama.core.rest.Permission.ADMIN_READ;

import io.kodama.core.audit.AuditStore;
import io.kodama.core.audit.AuditStore.Action;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Credential;
import io.kodama.feature.signin.SignInRoutes.SignInView;
import io.kodama.feature.signin.SignInRoutes.SignIns;
import io.kodama.feature.signin.session.CredentialRegistry;
import io.kodama.model.UserId;
import java.time.InstantSource;
import java.util.List;

/** Lets administrators list and revoke a user's sessions. */
public final class PersonSignInRoutes implements Routes {

  /** Matches no session, so none is marked as current. */
  private static final long NONE = 0;

  private final Accounts accounts;
  private final CredentialRegistry credentials;
  private final AuditStore audit;
  private final InstantSource clock;

  public PersonSignInRoutes(
      Accounts accounts, CredentialRegistry credentials, AuditStore audit, InstantSource clock) {
    this.accounts = accounts;
    this.credentials = credentials;
    this.audit = audit;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/admin/users/:user_id/sign-ins", ADMIN_READ, this::list),
        Endpoint.of("DELETE", "/admin/users/:user_id/sign-ins", ADMIN_MANAGE, this::endAll),
        Endpoint.of(
            "DELETE", "/admin/users/:user_id/sign-ins/:sign_in_id", ADMIN_MANAGE, this::end));
  }

  private Answer list(Call call) {
    return Answer.ok(
        new SignIns(
            accounts.signIns(call.userInPath()).stream()
                .map(signIn -> SignInView.of(signIn, NONE))
                .toList()));
  }

  private Answer endAll(Call call) {
    credentials.revokeAll(call.userInPath(), Credential.NONE, call.actor());
    return Answer.done();
  }

  private Answer end(Call call) {
    UserId user = call.userInPath();
    if (!accounts.signOut(user, call.idInPath("sign_in_id"))) {
      throw Problem.notFound("sign-in");
    }
    audit.add(call.actor(), Action.SIGN_IN_ENDED, user.toString(), clock.instant());
    return Answer.done();
  }
}
