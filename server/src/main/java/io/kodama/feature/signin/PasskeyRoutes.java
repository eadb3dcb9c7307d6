package io.kodama.feature.signin;

import static io.kodama.core.rest.Permission.USER_READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import io.kodama.core.auth.TeamRules;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Links;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Problem.Code;
import io.kodama.core.rest.Routes;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.passkey.Ceremony;
import io.kodama.feature.signin.passkey.PasskeyStore.Passkey;
import io.kodama.feature.signin.passkey.Passkeys;
import io.kodama.feature.signin.session.Grant;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Signs users in with passkeys, and adds and removes passkeys. */
public final class PasskeyRoutes implements Routes {

  private final Passkeys passkeys;
  private final Identities identities;
  private final UserStore users;
  private final TeamRules rules;
  private final PasswordProof proof;
  private final SignInLimits limits;
  private final Links links;

  public PasskeyRoutes(
      Passkeys passkeys,
      Identities identities,
      UserStore users,
      TeamRules rules,
      PasswordProof proof,
      SignInLimits limits,
      Links links) {
    this.passkeys = passkeys;
    this.identities = identities;
    this.users = users;
    this.rules = rules;
    this.proof = proof;
    this.limits = limits;
    this.links = links;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.open("POST", "/auth/passkeys/options", this::toUse),
        Endpoint.open("POST", "/auth/passkeys/sign-in", this::signIn),
        Endpoint.of("GET", "/auth/passkeys", USER_READ, this::list),
        Endpoint.of("POST", "/auth/passkeys/new", USER_WRITE, this::toMake),
        Endpoint.of("POST", "/auth/passkeys", USER_WRITE, this::add),
        Endpoint.of("DELETE", "/auth/passkeys/:passkey_id", USER_WRITE, this::remove));
  }

  record Offer(String options, String ticket) {

    static Offer of(Ceremony ceremony) {
      return new Offer(ceremony.options(), ceremony.ticket());
    }
  }

  public record Signed(
      @Nullable String ticket, @Nullable String credential, @Nullable String deviceId) {}

  /** A credential created by the browser, with the ticket of its challenge. */
  public record NewKey(@Nullable String ticket, @Nullable String credential) {}

  record PasskeyView(
      String passkeyId, String client, Instant createdAt, @Nullable Instant lastUsedAt) {

    static PasskeyView of(Passkey passkey) {
      return new PasskeyView(
          Long.toString(passkey.id()), passkey.name(), passkey.createdAt(), passkey.lastUsedAt());
    }
  }

  record PasskeyList(List<PasskeyView> passkeys) {}

  private Answer toUse(Call call) {
    return Answer.ok(Offer.of(passkeys.toUse(links.origin(call))));
  }

  private Answer signIn(Call call) {
    Signed body = call.body(Signed.class);
    String ticket = Fields.required(body.ticket(), "ticket");
    String credential = Fields.required(body.credential(), "credential");
    DeviceId device = Fields.deviceOrNull(body.deviceId());
    limits.registrationFrom(call);
    Optional<UserId> user = passkeys.verify(links.origin(call), ticket, credential);
    if (user.isEmpty()) {
      AccountLog.failedSignIn(call, "", false);
      throw refused();
    }
    Grant grant =
        identities
            .signIn(user.get(), AuthRoutes.origin(call, device))
            .orElseThrow(
                () -> Problem.of(Code.DEACTIVATED, "an administrator has closed this account"));
    return Answer.ok(AuthRoutes.Session.of(grant));
  }

  static Problem refused() {
    return Problem.of(Code.PASSKEY_REFUSED, "the passkey is not known here, or it took too long");
  }

  private Answer toMake(Call call) {
    proof.require(call);
    User user = users.find(call.userId()).orElseThrow(() -> Problem.notFound("user"));
    return Answer.ok(Offer.of(passkeys.toMake(user, links.origin(call), rules.now().name())));
  }

  private Answer add(Call call) {
    NewKey body = call.body(NewKey.class);
    String ticket = Fields.required(body.ticket(), "ticket");
    String credential = Fields.required(body.credential(), "credential");
    boolean added =
        passkeys.add(
            call.userId(), links.origin(call), ticket, credential, call.client(), call.actor());
    if (!added) {
      throw refused();
    }
    return Answer.done();
  }

  private Answer list(Call call) {
    return Answer.ok(
        new PasskeyList(passkeys.of(call.userId()).stream().map(PasskeyView::of).toList()));
  }

  private Answer remove(Call call) {
    return switch (passkeys.remove(call.userId(), call.idInPath("passkey_id"), call.actor())) {
      case DONE -> Answer.done();
      case UNKNOWN -> throw Problem.notFound("passkey");
      case ONLY_WAY ->
          throw Problem.of(Code.ONLY_WAY_IN, "choose a password first, or nobody could sign in");
    };
  }
}
