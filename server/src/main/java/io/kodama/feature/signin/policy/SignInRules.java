package io.kodama.feature.signin.policy;

import io.kodama.core.store.Credential;
import io.kodama.core.user.Authentication.Method;
import io.kodama.feature.signin.policy.SignInPolicy.Decision;
import io.kodama.model.UserId;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Applies the current sign-in policy to changes of an account's sign-in methods. Thread-safe and
 * blocking.
 */
public record SignInRules(SignInPolicyStore store, Supplier<SignInPolicy> policies) {

  public SignInPolicy policy() {
    return policies.get();
  }

  public Optional<SignInAccount> findAccount(UserId user) {
    return store.findAccount(user, policy());
  }

  /** Returns whether the user may use neither a password nor a passkey. */
  public boolean requiresSso(UserId user) {
    SignInPolicy policy = policy();
    return policy.ssoOnly()
        && store
            .findAccount(user, policy)
            .map(account -> policy.requiresSso(account.kind()))
            .orElse(true);
  }

  /**
   * Returns whether the user has a passkey, and the policy does not accept their password alone.
   */
  public boolean requiresPasskey(UserId user) {
    SignInPolicy policy = policy();
    return store
        .findAccount(user, policy)
        .filter(account -> account.passkeys() > 0)
        .map(
            account ->
                policy.decide(account.kind(), Method.PASSWORD) == Decision.SECOND_FACTOR_REQUIRED)
        .orElse(false);
  }

  /** Throws if the user must use single sign-on. */
  public void requireLocalSignIn(UserId user) {
    if (requiresSso(user)) {
      throw PolicyViolation.SSO_ONLY.toException();
    }
  }

  /**
   * Throws if a required second factor is missing. Call it after a removal, in a transaction that
   * has locked the user.
   */
  public void requireRemainingFactor(Connection connection, UserId user) throws SQLException {
    if (findRestricted(connection, user, Decision.SECOND_FACTOR_REQUIRED)
        .filter(account -> account.password() && account.secondFactors() == 0)
        .isPresent()) {
      throw PolicyViolation.LAST_FACTOR.toException();
    }
  }

  /** Like {@link #requireRemainingFactor}, for an identity at one of the configured providers. */
  public void requireRemainingIdentity(
      Connection connection, UserId user, Predicate<String> isConfigured) throws SQLException {
    if (findRestricted(connection, user, Decision.SSO_REQUIRED)
        .filter(account -> account.providers().stream().noneMatch(isConfigured))
        .isPresent()) {
      throw PolicyViolation.LAST_IDENTITY.toException();
    }
  }

  private Optional<SignInAccount> findRestricted(
      Connection connection, UserId user, Decision forPassword) throws SQLException {
    SignInPolicy policy = policy();
    return policy.restrictsSessions()
        ? SignInPolicyStore.findAccount(connection, user, Credential.NONE.id(), policy)
            .filter(account -> policy.decide(account.kind(), Method.PASSWORD) == forPassword)
        : Optional.empty();
  }
}
