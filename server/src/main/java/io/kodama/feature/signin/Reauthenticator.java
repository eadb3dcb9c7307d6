package io.kodama.feature.signin;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.PublicUrls;
import io.kodama.core.rest.RequestFields;
import io.kodama.feature.signin.passkey.PasskeyService;
import io.kodama.model.UserId;
import org.jspecify.annotations.Nullable;

/**
 * Reauthenticates a signed-in user before a change of sign-in methods, so that a hijacked session
 * cannot lock out the owner or gain permanent access. A user without a password reauthenticates
 * with a passkey.
 */
public record Reauthenticator(
    AccountService accounts,
    ExternalIdentityService identities,
    PasskeyService passkeys,
    ApiRateLimits limits,
    PublicUrls links) {

  /**
   * @param password empty if the user has none
   * @param ticket from {@code POST /auth/passkeys/options}
   * @param credential the passkey assertion for that ticket, or null
   */
  public record ProofFields(
      @Nullable String password, @Nullable String ticket, @Nullable String credential) {}

  /**
   * Returns whether the caller has no password and is verified by other means: a passkey, or a
   * session of a user whose only sign-in method is an identity provider. Users provisioned by an
   * application also have no password, but may not change how they sign in.
   *
   * @throws ApiException if a passkey is required and missing or invalid
   */
  boolean isVerifiedWithoutPassword(ApiRequest request) {
    UserId user = request.userId();
    if (accounts.hasPassword(user)) {
      return false;
    }
    if (passkeys.list(user).isEmpty()) {
      return request.requireUser().sessionId() != 0 && !identities.list(user).isEmpty();
    }
    ProofFields proof = request.body(ProofFields.class);
    boolean verified =
        proof.ticket() != null
            && proof.credential() != null
            && passkeys
                .verify(links.origin(request), proof.ticket(), proof.credential())
                .filter(user::equals)
                .isPresent();
    if (!verified) {
      SecurityLog.failedPasswordChange(request);
      throw PasskeyRoutes.passkeyRejected();
    }
    return true;
  }

  boolean hasPasswordOrPasskey(UserId user) {
    return accounts.hasPassword(user) || !passkeys.list(user).isEmpty();
  }

  /**
   * Requires the correct password, or an empty one from a verified user who has none.
   *
   * @throws ApiException otherwise
   */
  public void require(ApiRequest request) {
    String password =
        RequestFields.required(request.body(ProofFields.class).password(), "password");
    if (password.isEmpty() && isVerifiedWithoutPassword(request)) {
      return;
    }
    limits.checkPasswordAttempt(request.userId());
    switch (accounts.verifyPassword(request.userId(), password)) {
      case MATCHES -> {}
      case DIFFERS -> {
        SecurityLog.failedPasswordChange(request);
        throw ApiException.of(Code.WRONG_PASSWORD, "The current password is incorrect.");
      }
      case BUSY -> throw AuthRoutes.busy();
    }
  }
}
