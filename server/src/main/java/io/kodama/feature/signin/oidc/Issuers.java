package io.kodama.feature.signin.oidc;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Whom the tokens of a provider may name as their issuer. It is what the provider's description
 * says, which in turn is what the settings say (OpenID Connect Discovery 1.0, 4.3), but for two
 * that everybody uses:
 *
 * <ul>
 *   <li>Google's tokens may leave out {@code https://};
 *   <li>Microsoft Entra ID describes many tenants at one address: there the description says {@code
 *       {tenantid}} or the tenant's id where the settings have {@code common}, {@code
 *       organizations} or a domain, and each token names its own tenant.
 * </ul>
 *
 * @param stated by the provider's description
 */
record Issuers(String stated) {

  private static final String GOOGLE = "https://accounts.google.com";
  private static final String ANY_TENANT = "{tenantid}";
  private static final Pattern TENANT =
      Pattern.compile("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}");
  private static final Pattern OF_TENANT = Pattern.compile("(https?://[^/]+/)([^/]+)(/v2\\.0)");

  /** Nothing when the description is not that of the configured provider. */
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
   * Whom a token must name.
   *
   * @param named by the token, unverified
   * @param tenant likewise; empty where there is none
   */
  String expected(String named, String tenant) {
    if (isGoogle() && GOOGLE.endsWith("//" + named)) {
      return named;
    }
    return stated.contains(ANY_TENANT) && TENANT.matcher(tenant).matches()
        ? stated.replace(ANY_TENANT, tenant)
        : stated;
  }

  /** The one name under which an issuer is kept. */
  String kept(String expected) {
    return isGoogle() ? GOOGLE : expected;
  }

  boolean isGoogle() {
    return stated.equals(GOOGLE);
  }
}
