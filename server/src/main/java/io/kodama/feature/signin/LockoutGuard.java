package io.kodama.feature.signin;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.settings.RuntimeSettings;
import io.kodama.core.store.Actor;
import io.kodama.core.user.Authentication;
import io.kodama.feature.signin.oidc.OpenIdProviderConfig;
import io.kodama.feature.signin.oidc.OpenIdProviderSettings;
import io.kodama.feature.signin.policy.SignInAccount;
import io.kodama.feature.signin.policy.SignInPolicy;
import io.kodama.feature.signin.policy.SignInPolicy.AccountKind;
import io.kodama.feature.signin.policy.SignInPolicySettings;
import io.kodama.feature.signin.policy.SignInPolicyStore;
import io.kodama.model.UserId;
import io.kodama.platform.config.Config;
import java.util.List;
import java.util.Optional;

/**
 * Refuses a change of the sign-in policy or of the identity providers that would lock out its
 * author.
 */
record LockoutGuard(SignInPolicyStore store) implements RuntimeSettings.Guard<Config> {

  @Override
  public void check(Config before, Config after, ApiRequest request) {
    SignInPolicy previous = before.get(SignInPolicySettings.GROUP);
    SignInPolicy policy = after.get(SignInPolicySettings.GROUP);
    List<OpenIdProviderConfig> oldProviders = before.get(OpenIdProviderSettings.GROUP);
    List<OpenIdProviderConfig> providers = after.get(OpenIdProviderSettings.GROUP);
    if (policy.equals(previous) && providers.equals(oldProviders)) {
      return;
    }
    if (policy.ssoOnly() && providers.isEmpty()) {
      throw ApiException.invalid(
          previous.ssoOnly()
              ? "The last identity provider cannot be removed while single sign-on is required. Allow passwords in the sign-in policy first."
              : "sign-in.sso-only: No identity provider is configured. Set up single sign-on first.");
    }
    checkEmergencyAdmins(previous, policy);
    List<String> proven =
        providers.stream()
            .filter(
                provider -> oldProviders.stream().anyMatch(old -> admitsSameUsers(old, provider)))
            .map(OpenIdProviderConfig::id)
            .toList();
    Actor actor = request.actor();
    SignInAccount author =
        Optional.ofNullable(actor.userId())
            .flatMap(user -> store.findAccount(user, actor.credential().id(), policy))
            .orElse(null);
    Authentication signIn = author == null ? null : author.signIn();
    if (author != null && signIn != null && signIn.method() != Authentication.Method.APPLICATION) {
      checkAuthor(author, signIn, policy, proven);
    } else if (policy.ssoOnly()
        && store.listActiveAdmins().stream()
            .flatMap(admin -> store.findAccount(admin, policy).stream())
            .noneMatch(admin -> admin.canSignIn(policy, proven))) {
      throw ApiException.invalid(
          "No administrator could sign in after this change. Link an administrator to the identity provider, or set sign-in.emergency-admins.");
    }
  }

  /** A client ID matters because some providers derive the subject from it. */
  private static boolean admitsSameUsers(OpenIdProviderConfig old, OpenIdProviderConfig changed) {
    return old.id().equals(changed.id())
        && old.issuer().equals(changed.issuer())
        && old.clientId().equals(changed.clientId())
        && (changed.domains().isEmpty()
            || (!old.domains().isEmpty() && changed.domains().containsAll(old.domains())));
  }

  private void checkEmergencyAdmins(SignInPolicy previous, SignInPolicy policy) {
    boolean turnsOn = policy.ssoOnly() && !previous.ssoOnly();
    for (UserId id : policy.emergencyAdmins()) {
      if (turnsOn || !previous.emergencyAdmins().contains(id)) {
        SignInAccount admin =
            store
                .findAccount(id, policy)
                .filter(account -> account.kind() == AccountKind.EMERGENCY_ADMIN)
                .orElseThrow(
                    () ->
                        ApiException.invalid(
                            "sign-in.emergency-admins: "
                                + id
                                + " is not the user ID of an active administrator. Choose another account."));
        // Once passwords are off, an administrator can set one only after being named here.
        if (turnsOn && !admin.hasPasswordOrPasskey()) {
          throw ApiException.invalid(
              "sign-in.emergency-admins: "
                  + admin.user().username()
                  + " has no password or passkey. Set one first.");
        }
      }
    }
  }

  private static void checkAuthor(
      SignInAccount author, Authentication signIn, SignInPolicy policy, List<String> providers) {
    switch (policy.decide(author.kind(), signIn.method())) {
      case SSO_REQUIRED ->
          throw ApiException.invalid(
              "sign-in.sso-only: This change would lock you out. Make yourself an emergency administrator, or link your account and sign in with single sign-on first.");
      case SECOND_FACTOR_REQUIRED ->
          throw ApiException.invalid(
              "sign-in.require-two-factor: This change would end your session. "
                  + (author.secondFactors() == 0
                      ? "Set up two-factor authentication or a passkey for your account first."
                      : "Sign in again with your authenticator app or passkey first."));
      case ALLOWED -> {
        if (!author.canSignIn(policy, providers)) {
          throw ApiException.invalid(
              "This change could lock you out, because it leaves you no identity provider that is known to work. "
                  + (policy.requiresSso(author.kind())
                      ? "Make yourself an emergency administrator with a password first."
                      : "Set a password for your account first."));
        }
      }
    }
  }
}
