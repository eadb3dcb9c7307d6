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
record Issuers(String stated) {

  private static final String GOOGLE = "https://accounts.google.com";
  private static final String ANY_TENANT = "{tenantid}";
  private static final Pattern TENANT =
      Pattern.compile("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}");
  private static final Pattern OF_TENANT = Pattern.compile("(https?://[^/]+/)([^/]+)(/v2\\.0)");

  /** Returns empty if the discovery document does not belong to the configured provider. */
  static Optional<Issuers> of(String configured, String stated) {
    return withoutSlash(configured).equals(withoutSlash(stated)) || isOfTenant(configured, stated)
        ? Optional.of(new Issuers(stated))
        : Optional.empty();
  }

  private static String withoutSlash(String issuer) {
    return issuer.endsWith("/") ? issuer.substring(0, issuer.length() - 1) : issuer;
  }

  private static boolean isOfTenant(String configured, String stated) {
    var asked = OF_TENANT.matcher(configured);
    var told = OF_TENANT.matcher(stated);
    return asked.matches()
        && told.matches()
        && asked.group(1).equals(told.group(1))
        && (told.group(2).equals(ANY_TENANT) || TENANT.matcher(told.group(2)).matches());
  }

  /**
   * Returns the issuer that a token must name.
   *
   * @param named the token's unverified issuer
   * @param tenant the token's unverified tenant, or an empty string
   */
  String expected(String named, String tenant) {
    if (isGoogle() && GOOGLE.endsWith("//" + named)) {
      return named;
    }
    return stated.contains(ANY_TENANT) && TENANT.matcher(tenant).matches()
        ? stated.replace(ANY_TENANT, tenant)
        : stated;
  }

  /** Returns the canonical form in which an issuer is stored. */
  String kept(String expected) {
    return isGoogle() ? GOOGLE : expected;
  }

  boolean isGoogle() {
    return stated.equals(GOOGLE);
  }
}
