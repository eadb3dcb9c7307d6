package io.kodama.feature.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.as.AuthorizationServerMetadata;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.platform.config.Rate;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests discovery, registration and the validation of requests. */
@Tag("system")
class OAuthRequestsIT {

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final URI base = api.client.base();
  private final TestOAuthClient client = new TestOAuthClient(base, "none");

  @Test
  void shouldLeadFromChallengeToMetadataAcrossOrigins() throws ParseException {
    String path = "/.well-known/oauth-protected-resource/api/v1/mcp";
    String origin = "https://shop.example";

    TestResponse challenge = api.client.call(null, "POST", "/mcp", Map.of());
    TestResponse resource = client.send("GET", path, "", "Origin", origin);
    TestResponse server =
        client.send("GET", "/.well-known/oauth-authorization-server", "", "Origin", origin);
    TestResponse preflight =
        client.send(
            "OPTIONS",
            "/oauth/token",
            "",
            "Origin",
            origin,
            "Access-Control-Request-Method",
            "POST");

    assertThat(challenge.headers().firstValue("WWW-Authenticate"))
        .contains("Bearer resource_metadata=\"" + base + path + "\", scope=\"read write\"");
    assertThat(resource.text("resource")).isEqualTo(base + "/api/v1/mcp");
    AuthorizationServerMetadata metadata = AuthorizationServerMetadata.parse(server.body());
    assertThat(metadata.getIssuer())
        .hasToString(resource.json().at("/authorization_servers/0").asText());
    assertThat(metadata.getCodeChallengeMethods()).containsExactly(CodeChallengeMethod.S256);
    assertThat(metadata.supportsAuthorizationResponseIssuerParam()).isTrue();
    for (TestResponse reply : List.of(resource, server, preflight)) {
      assertThat(reply.headers().firstValue("Access-Control-Allow-Origin")).contains(origin);
    }
  }

  @Test
  void shouldReturnStateAndIssuerOnApprovalAndDenial() {
    String consent = client.authorize("scope", "read offline_access");

    String denied = ann.get(consent).text("cancel_url");
    String approved = ann.post(consent, Map.of("scope", "read")).text("redirect_url");

    assertThat(TestOAuthClient.parameter(denied, "error")).isEqualTo("access_denied");
    for (String url : List.of(denied, approved)) {
      assertThat(url).startsWith(TestOAuthClient.REDIRECT + "&");
      assertThat(TestOAuthClient.parameter(url, "state")).isEqualTo(TestOAuthClient.STATE);
      assertThat(TestOAuthClient.parameter(url, "iss")).isEqualTo(base.toString());
    }
    assertThat(ann.post(consent, Map.of("scope", "write")).status()).isEqualTo(422);
  }

  @ParameterizedTest
  @CsvSource({
    "code_challenge, '', invalid_request",
    "code_challenge_method, plain, invalid_request",
    "code_challenge_method, '', invalid_request",
    "response_type, token, unsupported_response_type",
    "resource, https://other.example/api/v1/mcp, invalid_target"
  })
  void shouldNotApproveInvalidRequest(String name, String value, String error) {
    String consent = client.authorize(name, value);

    assertThat(TestOAuthClient.parameter(ann.get(consent).text("cancel_url"), "error"))
        .isEqualTo(error);
    assertThat(ann.post(consent, Map.of("scope", "read")).status()).isEqualTo(422);
  }

  @ParameterizedTest
  @CsvSource({"client_id, unknown", "redirect_uri, https://assistant.example/callback"})
  void shouldNeverRedirectToUnverifiedUri(String name, String value) {
    String consent = client.authorize(name, value);

    assertThat(ann.get(consent).status()).isEqualTo(404);
    assertThat(ann.post(consent, Map.of("scope", "read")).status()).isEqualTo(404);
  }

  @ParameterizedTest
  @CsvSource({
    "/client.json, outbound.allowed-networks",
    "/, with a path",
    "/a/../b, dot segments",
    "/a#b, fragment"
  })
  void shouldNotDownloadDocumentFromDisallowedUrl(String path, String reason) {
    String consent = client.authorize("client_id", "https://" + base.getAuthority() + path);

    assertThat(ann.get(consent).text("detail")).contains(reason);
  }

  @ParameterizedTest
  @CsvSource({
    "code_verifier, '', invalid_grant",
    "code_verifier, 0123456789012345678901234567890123456789012, invalid_grant",
    "redirect_uri, https://assistant.example/other, invalid_grant",
    "client_id, unknown, invalid_client",
    "resource, https://other.example, invalid_target",
    "grant_type, magic, unsupported_grant_type"
  })
  void shouldRejectInvalidExchangeWithoutUsingTheCode(String name, String value, String error) {
    String code = client.code(ann, "read");

    assertThat(client.redeem(code, name, value).text("error")).isEqualTo(error);
    assertThat(client.redeem(code).status()).isEqualTo(200);
  }

  @Test
  void shouldRequireSecretOfConfidentialClient() {
    TestOAuthClient confidential = new TestOAuthClient(base, "client_secret_post");
    String secret = confidential.registration.text("client_secret");
    String code = confidential.code(ann, "read");

    assertThat(client.registration.json().has("client_secret")).isFalse();
    assertThat(client.redeem(code).text("error")).isEqualTo("invalid_grant");
    assertThat(confidential.redeem(code).status()).isEqualTo(401);
    assertThat(confidential.redeem(code, "client_secret", "wrong").status()).isEqualTo(401);
    assertThat(confidential.redeem(code, "client_secret", secret).status()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "null",
        "[]",
        "{",
        "{}",
        "{'redirect_uris':1}",
        "{'redirect_uris':[null]}",
        "{'redirect_uris':[1]}",
        "{'redirect_uris':['/a']}",
        "{'redirect_uris':['http://a.example/']}",
        "{'redirect_uris':['https://a.example/'],'token_endpoint_auth_method':'private_key_jwt'}"
      })
  void shouldRejectInvalidRegistration(String json) {
    TestResponse reply = client.register(json.replace('\'', '"'));

    assertThat(reply.status()).isEqualTo(400);
    assertThat(reply.text("error")).isIn("invalid_client_metadata", "invalid_redirect_uri");
  }

  @Test
  void shouldLimitRegistrations() {
    Rate rate = OAuthRoutes.REGISTRATION_RATE;
    TestOAuthClient limited =
        new TestOAuthClient(api.serve(ApiFixture.settings(rate, rate, rate, 8)).base(), "none");
    assertThat(limited.register(" ".repeat(20_000)).status()).isEqualTo(413);
    for (int i = 1; i < rate.burst(); i++) {
      assertThat(limited.register("{}").status()).isEqualTo(400);
    }

    TestResponse reply = limited.register("{}");

    assertThat(reply.status()).isEqualTo(429);
    assertThat(reply.text("error")).isEqualTo("temporarily_unavailable");
  }

  @Test
  void shouldNotFailOnRandomParameters() {
    List<String> names =
        List.of(
            "client_id",
            "client_secret",
            "client_assertion",
            "redirect_uri",
            "resource",
            "scope",
            "state",
            "response_type",
            "code_challenge",
            "code_challenge_method",
            "code_verifier",
            "grant_type",
            "token",
            "token_type_hint");
    List<String> parts =
        List.of("", " ", "\t", "\0", "%", "=", "&", "\"", "é", "a:", "/", "#", ",", "kdor_", ".");
    Random random = new Random(1);
    for (int i = 0; i < 8 * names.size(); i++) {
      String name = names.get(i % names.size());
      String value =
          parts.get(random.nextInt(parts.size())) + parts.get(random.nextInt(parts.size()));

      assertThat(
              List.of(
                  ann.get(client.authorize(name, value)),
                  client.redeem("x", name, value),
                  client.revoke("x", name, value),
                  client.post("/oauth/token", value)))
          .as("%s=%s", name, value)
          .allSatisfy(reply -> assertThat(reply.status()).isLessThan(500));
    }
  }
}
