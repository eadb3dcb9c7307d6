package io.kodama.feature.signin.policy;

import io.kodama.core.user.Authentication;
import io.kodama.core.user.Authentication.Method;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.policy.SignInPolicy.AccountKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the sign-in policy needs to know about an active account.
 *
 * @param password whether it has a local or directory password
 * @param authenticatorApp whether two-factor authentication is enabled
 * @param providers the provider ID of each linked identity
 * @param signIn the sign-in behind the credential that it was read with, if any
 */
public record SignInAccount(
    User user,
    AccountKind kind,
    boolean password,
    boolean authenticatorApp,
    int passkeys,
    List<String> providers,
    @Nullable Authentication signIn) {

  public int secondFactors() {
    return passkeys + (authenticatorApp ? 1 : 0);
  }

  /**
   * Returns the methods that the account has, and with which the policy lets it start a sign-in.
   */
  public Set<Method> usableMethods(SignInPolicy policy, List<String> configuredProviders) {
    Set<Method> methods = EnumSet.noneOf(Method.class);
    if (password) {
      methods.add(Method.PASSWORD);
    }
    if (passkeys > 0) {
      methods.add(Method.PASSKEY);
    }
    if (providers.stream().anyMatch(configuredProviders::contains)) {
      methods.add(Method.SSO);
    }
    methods.removeIf(method -> policy.decide(kind, method) == SignInPolicy.Decision.SSO_REQUIRED);
    return methods;
  }

  public boolean canSignIn(SignInPolicy policy, List<String> configuredProviders) {
    return !usableMethods(policy, configuredProviders).isEmpty();
  }

  public boolean hasPasswordOrPasskey() {
    return password || passkeys > 0;
  }
}
