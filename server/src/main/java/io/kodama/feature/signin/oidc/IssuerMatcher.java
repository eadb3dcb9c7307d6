package io.kodama.feature.signin.oidc;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Determines the issuer that a provider's tokens must name. It normally equals the issuer in the
 * discovery document, which must equal the configured one (OpenID Connect Discovery 1.0, 4.3). Two
 * widely used providers deviate:
 *
 * <ul>
 *   <li>Google's tokens may omit {@code https://}.
 *   <li>Microsoft Entra ID serves many tenants at one URL. Its document has {@code {tenantid}} or
 *       the tenant id where the settings have {@code common}, {@code organizations} or a domain,
 *       and each token names its own tenant.
 * </ul>
 *
 * @param stated the issuer in the discovery document
 */
record IssuerMatcher(String stated) {

  private static final String GOOGLE = "https://accounts.google.com";
  private static final String ANY_TENANT = "{tenantid}";
  private static final Pattern TENANT =
      Pattern.compile("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}");
  private static final Pattern TENANT_ISSUER = Pattern.compile("(https?://[^/]+/)([^/]+)(/v2\\.0)");

  /** Returns empty if the discovery document does not belong to the configured provider. */
  static Optional<IssuerMatcher> of(String configured, String stated) {
    return withoutSlash(configured).equals(withoutSlash(stated))
            || isTenantIssuer(configured, stated)
        ? Optional.of(new IssuerMatcher(stated))
        : Optional.empty();
  }

  private static String withoutSlash(String issuer) {
    return issuer.endsWith("/") ? issuer.substring(0, issuer.length() - 1) : issuer;
  }

  private static boolean isTenantIssuer(String configured, String stated) {
    var configuredMatch = TENANT_ISSUER.matcher(configured);
    var statedMatch = TENANT_ISSUER.matcher(stated);
    return configuredMatch.matches()
        && statedMatch.matches()
        && configuredMatch.group(1).equals(statedMatch.group(1))
        && (statedMatch.group(2).equals(ANY_TENANT)
            || TENANT.matcher(statedMatch.group(2)).matches());
  }

  /**
   * Returns the issuer that a token must name.
   *
   * @param tokenIssuer the token's unverified issuer
   * @param tenant the token's unverified tenant, or an empty string
   */
  String expected(String tokenIssuer, String tenant) {
    if (isGoogle() && GOOGLE.endsWith("//" + tokenIssuer)) {
      return tokenIssuer;
    }
    return stated.contains(ANY_TENANT) && TENANT.matcher(tenant).matches()
        ? stated.replace(ANY_TENANT, tenant)
        : stated;
  }

  /** Returns the canonical form in which an issuer is stored. */
  String canonical(String expected) {
    return isGoogle() ? GOOGLE : expected;
  }

  boolean isGoogle() {
    return stated.equals(GOOGLE);
  }
}
