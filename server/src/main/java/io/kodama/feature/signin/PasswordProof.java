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
 * Reauthenticates a signed-in user before a change of sign-in methods, so that a hijacked session
 * cannot lock out the owner or gain permanent access. A user without a password reauthenticates
 * with a passkey.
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
   * @param password empty if the user has none
   * @param ticket from {@code POST /auth/passkeys/options}
   * @param credential the passkey assertion for that ticket, or null
   */
  public record Proof(
      @Nullable String password, @Nullable String ticket, @Nullable String credential) {}

  /**
   * Returns whether the caller has no password and is verified by other means: a passkey, or a
   * session of a user whose only sign-in method is an identity provider. Users provisioned by an
   * application also have no password, but may not change how they sign in.
   *
   * @throws Problem if a passkey is required and missing or invalid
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
   * Requires the correct password, or an empty one from a verified user who has none.
   *
   * @throws Problem otherwise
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
