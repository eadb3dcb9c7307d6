package io.kodama.feature.signin.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the documented provider-specific behavior of Google and Microsoft. */
class IssuerMatcherTest {

  private static final String TENANT = "8eaef023-2b34-4da1-9baa-8bc8c9d6a490";
  private static final String MICROSOFT = "https://login.microsoftonline.com/";

  private static IssuerMatcher of(String configured, String stated) {
    return IssuerMatcher.of(configured, stated).orElseThrow();
  }

  @Test
  void shouldTrustOnlyMetadataOfConfiguredIssuer() {
    String issuer = "https://login.example.com/realms/staff";
    assertThat(of(issuer, issuer).expected("whoever", "")).isEqualTo(issuer);
    assertThat(of(issuer, issuer + "/").expected("", "")).isEqualTo(issuer + "/");
    assertThat(IssuerMatcher.of(issuer, "https://login.example.com/realms/guests")).isEmpty();
    assertThat(IssuerMatcher.of(MICROSOFT + "common/v2.0", "https://example.com/{tenantid}/v2.0"))
        .isEmpty();
  }

  @Test
  void shouldAcceptGoogleIssuerWithAndWithoutScheme() {
    IssuerMatcher google = of("https://accounts.google.com", "https://accounts.google.com");
    for (String named : List.of("accounts.google.com", "https://accounts.google.com")) {
      assertThat(google.expected(named, "")).isEqualTo(named);
      assertThat(google.canonical(named)).isEqualTo("https://accounts.google.com");
    }
    assertThat(google.expected("google.com", "")).isEqualTo("https://accounts.google.com");
  }

  @Test
  void shouldExpectTokenTenantForMultiTenantMicrosoft() {
    IssuerMatcher multiTenant = of(MICROSOFT + "common/v2.0", MICROSOFT + "{tenantid}/v2.0");
    String own = MICROSOFT + TENANT + "/v2.0";
    assertThat(multiTenant.expected("whatever the token says", TENANT)).isEqualTo(own);
    assertThat(multiTenant.expected(own, "../../evil")).isNotEqualTo(own);
    assertThat(of(MICROSOFT + "morino.example/v2.0", own).expected("", "another")).isEqualTo(own);
  }

  @Test
  void shouldRequireHostedDomainClaimFromGoogle() {
    Map<String, Object> withAnyAddress =
        Map.of("email", "sakura@morino.example", "email_verified", true);
    List<String> domains = List.of("morino.example");
    assertThat(new ProviderClaims(withAnyAddress).isInDomains(domains, true)).isFalse();
    Map<String, Object> withHostedDomain =
        Map.of("email", "sakura@morino.example", "email_verified", true, "hd", "morino.example");
    assertThat(new ProviderClaims(withHostedDomain).isInDomains(domains, true)).isTrue();
  }
}
