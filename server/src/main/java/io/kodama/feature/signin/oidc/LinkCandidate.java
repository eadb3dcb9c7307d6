package io.kodama.feature.signin.oidc;

import io.kodama.model.UserId;
import java.util.List;

/**
 * What decides whether a first single sign-on is linked to an active account.
 *
 * @param specialRole whether the user is a user manager or a guest
 * @param provisioned whether SCIM manages the account
 * @param uniqueEmail whether the account has an address that no other account has
 * @param linked the providers of its identities
 * @param pending the providers of its pending links
 */
public record LinkCandidate(
    UserId user,
    boolean admin,
    boolean specialRole,
    boolean provisioned,
    boolean uniqueEmail,
    List<String> linked,
    List<String> pending) {

  boolean linksByEmail(OpenIdProviderConfig provider) {
    return provider.linkBy() == OpenIdProviderConfig.LinkBy.EMAIL
        && uniqueEmail
        && !admin
        && !specialRole
        && !provisioned
        && !linked.contains(provider.id())
        && !pending.contains(provider.id());
  }

  /**
   * Returns whether the account is linked without an administrator, if the provider sends matching
   * claims.
   */
  public boolean linksAutomatically(OpenIdProviderConfig provider) {
    return linksByEmail(provider)
        || (provisioned && !admin && !provider.scimClaim().equals("none"));
  }
}
