package io.kodama.feature.signin.oidc;

import java.util.List;
import java.util.Map;

/**
 * An OpenID Connect identity provider.
 *
 * @param id its identifier in URLs and setting keys
 * @param name its display name
 * @param issuer exactly as the provider states it
 * @param clientSecret empty for a public client
 * @param domains the allowed email domains; empty to allow every user of the provider
 * @param groupsClaim the claim that lists a user's groups
 * @param rooms the room ids that each group grants
 * @param adminGroup the group that grants the administrator role; empty for none
 * @param groups the groups that become user groups; a trailing {@code *} matches any text
 * @param scimClaim the claim that identifies a SCIM user; {@code none} links no accounts
 * @param linkBy how a first sign-in finds an account that SCIM does not manage
 */
public record OpenIdProviderConfig(
    String id,
    String name,
    String issuer,
    String clientId,
    String clientSecret,
    List<String> scopes,
    List<String> domains,
    String groupsClaim,
    Map<String, List<Long>> rooms,
    String adminGroup,
    List<String> groups,
    String scimClaim,
    LinkBy linkBy) {

  /** The values of {@code openid.ID.link-by}. */
  public enum LinkBy {
    NONE,
    EMAIL
  }

  boolean mirrorsGroup(String group) {
    return groups.stream()
        .anyMatch(
            pattern ->
                pattern.endsWith("*")
                    ? group.startsWith(pattern.substring(0, pattern.length() - 1))
                    : group.equals(pattern));
  }

  /** Omits the secret. */
  @Override
  public String toString() {
    return "OpenIdProviderConfig[id=" + id + ", issuer=" + issuer + ", clientId=" + clientId + "]";
  }
}
