package io.kodama.feature.signin.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the documented provider-specific behavior of Google and Microsoft. */
class IssuersTest {

  private static final String TENANT = "8eaef023-2b34-4da1-9baa-8bc8c9d6a490";
  private static final String MICROSOFT = "https://login.microsoftonline.com/";

  private static Issuers of(String configured, String stated) {
    return Issuers.of(configured, stated).orElseThrow();
  }

  @Test
  void shouldBelieveOnlyADescriptionOfTheProviderItself() {
    String issuer = "https://login.example.com/realms/staff";
    assertThat(of(issuer, issuer).expected("whoever", "")).isEqualTo(issuer);
    assertThat(of(issuer, issuer + "/").expected("", "")).isEqualTo(issuer + "/");
    assertThat(Issuers.of(issuer, "https://login.example.com/realms/guests")).isEmpty();
    assertThat(Issuers.of(MICROSOFT + "common/v2.0", "https://example.com/{tenantid}/v2.0"))
        .isEmpty();
  }

  @Test
  void shouldKnowGoogleWithAndWithoutItsScheme() {
    Issuers google = of("https://accounts.google.com", "https://accounts.google.com");
    for (String named : List.of("accounts.google.com", "https://accounts.google.com")) {
      assertThat(google.expected(named, "")).isEqualTo(named);
      assertThat(google.kept(named)).isEqualTo("https://accounts.google.com");
    }
    assertThat(google.expected("google.com", "")).isEqualTo("https://accounts.google.com");
  }

  @Test
  void shouldExpectTheTenantOfATokenWhereMicrosoftServesMany() {
    Issuers many = of(MICROSOFT + "common/v2.0", MICROSOFT + "{tenantid}/v2.0");
    String own = MICROSOFT + TENANT + "/v2.0";
    assertThat(many.expected("whatever the token says", TENANT)).isEqualTo(own);
    assertThat(many.expected(own, "../../evil")).isNotEqualTo(own);
    assertThat(of(MICROSOFT + "morino.example/v2.0", own).expected("", "another")).isEqualTo(own);
  }

  @Test
  void shouldAskGoogleWhoBelongsToACompany() {
    Map<String, Object> withAnyAddress =
        Map.of("email", "sakura@morino.example", "email_verified", true);
    List<String> domains = List.of("morino.example");
    assertThat(new ProviderClaims(withAnyAddress).isIn(domains, true)).isFalse();
    Map<String, Object> ofTheCompany =
        Map.of("email", "sakura@morino.example", "email_verified", true, "hd", "morino.example");
    assertThat(new ProviderClaims(ofTheCompany).isIn(domains, true)).isTrue();
  }
}
