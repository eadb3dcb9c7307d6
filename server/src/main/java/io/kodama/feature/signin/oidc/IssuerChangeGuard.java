package io.kodama.feature.signin.oidc;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.settings.RuntimeSettings;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Keeps a provider ID from moving to another issuer while accounts depend on it. Linked users would
 * get second accounts, and a pending link would go to whichever user has its subject there.
 */
public record IssuerChangeGuard(ExternalIdentityStore identities)
    implements RuntimeSettings.Guard<List<OpenIdProviderConfig>> {

  @Override
  public void check(
      List<OpenIdProviderConfig> before, List<OpenIdProviderConfig> after, ApiRequest request) {
    Map<String, String> issuers =
        before.stream()
            .collect(Collectors.toMap(OpenIdProviderConfig::id, OpenIdProviderConfig::issuer));
    for (OpenIdProviderConfig provider : after) {
      String previous = issuers.get(provider.id());
      if (provider.issuer().equals(previous)) {
        continue;
      }
      List<String> linked = identities.listIssuers(provider.id());
      boolean breaksLinks =
          linked.isEmpty()
              ? previous != null && identities.hasPendingSubjects(provider.id())
              : linked.stream()
                  .noneMatch(issuer -> IssuerMatcher.of(provider.issuer(), issuer).isPresent());
      if (breaksLinks) {
        throw ApiException.invalid(
            "openid.%s.issuer: accounts are linked to this provider ID with another issuer; add a provider with a new ID, and link the accounts to it"
                .formatted(provider.id()));
      }
    }
  }
}
