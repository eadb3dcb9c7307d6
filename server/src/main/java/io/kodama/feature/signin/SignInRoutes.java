package io.kodama.feature.signin;

import static io.kodama.core.rest.Permission.USER_READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Limits;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Problem.Code;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Credential;
import io.kodama.core.user.TokenStore.SignIn;
import io.kodama.feature.signin.session.CredentialRegistry;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists and revokes the caller's sessions, and changes the password. */
public final class SignInRoutes implements Routes {

  private final Accounts accounts;
  private final CredentialRegistry credentials;
  private final PasswordProof proof;
  private final Limits limits;

  public SignInRoutes(
      Accounts accounts, CredentialRegistry credentials, PasswordProof proof, Limits limits) {
    this.accounts = accounts;
    this.credentials = credentials;
    this.proof = proof;
    this.limits = limits;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/auth/sign-ins", USER_READ, this::list),
        Endpoint.of("DELETE", "/auth/sign-ins", USER_WRITE, this::endOthers),
        Endpoint.of("DELETE", "/auth/sign-ins/:sign_in_id", USER_WRITE, this::end),
        Endpoint.of("PUT", "/auth/password", USER_WRITE, this::changePassword));
  }

  public record SignInView(
      String signInId,
      DeviceId deviceId,
      String client,
      String address,
      Instant createdAt,
      Instant lastUsedAt,
      boolean current) {

    public static SignInView of(SignIn signIn, long current) {
      return new SignInView(
          Long.toString(signIn.id()),
          signIn.deviceId(),
          signIn.client(),
          signIn.network(),
          signIn.createdAt(),
          signIn.lastUsedAt(),
          signIn.id() == current);
    }
  }

  record SignIns(List<SignInView> signIns) {}

  /** Includes the fields of {@link PasswordProof.Proof} for a user who has no password yet. */
  public record NewPassword(
      @Nullable String password,
      @Nullable String newPassword,
      @Nullable String ticket,
      @Nullable String credential) {}

  private Answer list(Call call) {
    long current = call.person().signInId();
    return Answer.ok(
        new SignIns(
            accounts.signIns(call.userId()).stream()
                .map(signIn -> SignInView.of(signIn, current))
                .toList()));
  }

  private Answer endOthers(Call call) {
    credentials.revokeAll(call.userId(), call.caller().credential(), call.actor());
    return Answer.done();
  }

  private Answer end(Call call) {
    if (!accounts.signOut(call.userId(), call.idInPath("sign_in_id"))) {
      throw Problem.notFound("sign-in");
    }
    return Answer.done();
  }

  private Answer changePassword(Call call) {
    NewPassword body = call.body(NewPassword.class);
    String password = Fields.required(body.password(), "password");
    String next = Fields.newPassword(body.newPassword(), "new_password");
    limits.passwordBy(call.userId());
    UserId user = call.userId();
    Credential kept = call.caller().credential();
    boolean first = password.isEmpty() && proof.hasNone(call);
    return switch (first
        ? accounts.choosePassword(user, next, kept)
        : accounts.changePassword(user, password, next, kept)) {
      case CHANGED -> Answer.done();
      case WRONG_PASSWORD -> {
        AccountLog.failedChange(call);
        throw Problem.of(Code.WRONG_PASSWORD, "password is not the current one");
      }
      case COMMON_PASSWORD -> throw AuthRoutes.commonPassword();
      case BUSY -> throw AuthRoutes.busy();
    };
  }
}
