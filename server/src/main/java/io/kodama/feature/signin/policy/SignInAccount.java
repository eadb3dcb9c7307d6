package io.kodama.feature.signin.policy;

import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.policy.SignInPolicy.AccountKind;
import java.util.List;

/**
 * What the sign-in policy needs to know about an active account.
 *
 * @param password whether it has a local or directory password
 * @param authenticatorApp whether two-factor authentication is enabled
 * @param providers the provider ID of each linked identity
 */
public record SignInAccount(
    User user,
    AccountKind kind,
    boolean password,
    boolean authenticatorApp,
    int passkeys,
    List<String> providers) {

  public int secondFactors() {
    return passkeys + (authenticatorApp ? 1 : 0);
  }

  public boolean hasPasswordOrPasskey() {
    return password || passkeys > 0;
  }
}
