package io.kodama.platform.config;

import java.util.List;
import java.util.Map;

/**
 * A company's own sign-in that speaks OpenID Connect.
 *
 * @param id the word for it in addresses and settings
 * @param name what people know it by
 * @param issuer as the provider writes it
 * @param clientSecret empty for a client that has none
 * @param domains whose addresses may come; empty for anybody whom the provider lets in
 * @param groupsClaim where the provider says in which groups somebody is
 * @param rooms ids of the rooms that each group leads into
 * @param adminGroup who administers the server; empty for nobody by a group
 */
public record ProviderConfig(
    String id,
    String name,
    String issuer,
    String clientId,
    String clientSecret,
    List<String> scopes,
    List<String> domains,
    String groupsClaim,
    Map<String, List<Long>> rooms,
    String adminGroup) {

  /** Without the secret. */
  @Override
  public String toString() {
    return "ProviderConfig[id=" + id + ", issuer=" + issuer + ", clientId=" + clientId + "]";
  }
}
