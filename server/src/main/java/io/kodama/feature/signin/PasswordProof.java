package io.kodama.feature.signin;

import io.kodama.core.rest.Call;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Limits;
import io.kodama.core.rest.Links;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Problem.Code;
import io.kodama.feature.signin.passkey.Passkeys;
import io.kodama.model.UserId;
import org.jspecify.annotations.Nullable;

/**
 * Asks who is signed in for their password once more, before they change how they sign in: whoever
 * finds an open session must not be able to lock its owner out, or to let others in for good. Who
 * has no password but a passkey uses that.
 */
public final class PasswordProof {

  private final Accounts accounts;
  private final Identities identities;
  private final Passkeys passkeys;
  private final Limits limits;
  private final Links links;

  public PasswordProof(
      Accounts accounts, Identities identities, Passkeys passkeys, Limits limits, Links links) {
    this.accounts = accounts;
    this.identities = identities;
    this.passkeys = passkeys;
    this.limits = limits;
    this.links = links;
  }

  /**
   * @param password empty for none
   * @param ticket of {@code POST /auth/passkeys/options}
   * @param credential what the passkey made of that; null for no passkey
   */
  public record Proof(
      @Nullable String password, @Nullable String ticket, @Nullable String credential) {}

  /**
   * Whether the caller has no password to tell, and is who they say: by a passkey, or because they
   * came through a provider and have nothing else. Who came through an application has none either,
   * and no say in how they sign in.
   *
   * @throws Problem when a passkey is needed and is not shown
   */
  boolean hasNone(Call call) {
    UserId user = call.userId();
    if (accounts.hasPassword(user)) {
      return false;
    }
    if (passkeys.of(user).isEmpty()) {
      return call.person().signInId() != 0 && !identities.of(user).isEmpty();
    }
    Proof proof = call.body(Proof.class);
    boolean shown =
        proof.ticket() != null
            && proof.credential() != null
            && passkeys
                .verify(links.origin(call), proof.ticket(), proof.credential())
                .filter(user::equals)
                .isPresent();
    if (!shown) {
      AccountLog.failedChange(call);
      throw PasskeyRoutes.refused();
    }
    return true;
  }

  /**
   * Returns for who has told their password, and for who has none and says so by an empty one.
   *
   * @throws Problem for anybody else
   */
  void require(Call call) {
    String password = Fields.required(call.body(Proof.class).password(), "password");
    if (password.isEmpty() && hasNone(call)) {
      return;
    }
    limits.passwordBy(call.userId());
    switch (accounts.check(call.userId(), password)) {
      case MATCHES -> {}
      case DIFFERS -> {
        AccountLog.failedChange(call);
        throw Problem.of(Code.WRONG_PASSWORD, "password is not the current one");
      }
      case BUSY -> throw AuthRoutes.busy();
    }
  }
}
