package io.kodama.feature.ldap;

import com.unboundid.ldap.sdk.LDAPConnection;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.settings.RuntimeSettings;
import java.time.InstantSource;
import java.util.Optional;

/** Refuses LDAP settings with which their author, if an LDAP user, would lose access. */
record LdapLockoutGuard(LdapAccountStore accounts, InstantSource clock)
    implements RuntimeSettings.Guard<Optional<LdapConfig>> {

  @Override
  public void check(Optional<LdapConfig> before, Optional<LdapConfig> after, ApiRequest request) {
    LinkedAccount author =
        Optional.ofNullable(request.actor().userId()).flatMap(accounts::find).orElse(null);
    if (author == null) {
      return;
    }
    LdapConfig config = after.orElseThrow(() -> lockout("You sign in with LDAP."));
    try (LDAPConnection connection = new LdapConnector(config.server()).open()) {
      if (new DirectoryReader(connection, config, clock.instant(), _ -> {})
          .findById(author.externalId())
          .filter(entry -> entry.isComplete() && entry.enabled())
          .isEmpty()) {
        throw lockout("These settings do not find your directory entry.");
      }
    } catch (DirectoryException e) {
      throw lockout(e.explanation());
    }
  }

  private static ApiException lockout(String reason) {
    return ApiException.invalid(
        "This change would lock you out. %s To make it anyway, sign in as a local administrator."
            .formatted(reason));
  }
}
