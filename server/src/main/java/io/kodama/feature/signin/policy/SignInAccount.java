package io.kodama.feature.signin.policy;

import io.kodama.core.user.Authentication;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.policy.SignInPolicy.AccountKind;
import java.util.List;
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

  public boolean hasPasswordOrPasskey() {
    return password || passkeys > 0;
  }
}
