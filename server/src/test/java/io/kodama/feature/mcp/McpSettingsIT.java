package io.kodama.feature.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class McpSettingsIT {

  private static final String KEY = "mcp.custom-redirect-uris";

  private final ApiFixture api = ApiFixture.shared();
  private final TestOAuthClient client = new TestOAuthClient(api.client.base(), "none");

  @AfterEach
  void reset() {
    api.resetConfig();
  }

  @Test
  void shouldStopAdvertisingMetadataDocuments() {
    api.configure("mcp.client-metadata-documents", "false");

    assertThat(
            client
                .send("GET", "/.well-known/oauth-authorization-server", "", "Accept", "*/*")
                .body())
        .contains("\"client_id_metadata_document_supported\":false");
  }

  @ParameterizedTest
  @CsvSource({
    "cursor://anysphere.cursor-mcp/oauth/callback, cursor://anysphere.cursor-mcp",
    "com.example.app:/callback, com.example.app://"
  })
  void shouldAcceptACustomRedirectUriOnlyWhileItIsListed(String uri, String shown) {
    String metadata =
        "{\"redirect_uris\": [\"%s\"], \"token_endpoint_auth_method\": \"none\"}".formatted(uri);
    ApiUser user = api.createUser();
    assertThat(client.register(metadata).body()).contains(KEY);

    api.configure(KEY, uri);
    String id = client.register(metadata).text("client_id");
    String consent = client.authorize("client_id", id, "redirect_uri", uri);
    assertThat(user.get(consent).text("redirect_host")).isEqualTo(shown);
    assertThat(user.get(client.authorize("client_id", id, "redirect_uri", uri + "x")).status())
        .isEqualTo(404);
    String redirect = user.post(consent, Map.of("scope", "read")).text("redirect_url");
    assertThat(redirect).startsWith(uri + "?");
    assertThat(
            client
                .redeem(
                    TestOAuthClient.parameter(redirect, "code"),
                    "client_id",
                    id,
                    "redirect_uri",
                    uri)
                .status())
        .isEqualTo(200);

    api.resetConfig();
    assertThat(user.get(consent).status()).isEqualTo(404);
  }

  @Test
  void shouldRejectUrisThatABrowserWouldOpenItself() {
    assertThat(
            List.of(
                "JavaScript://a/%0aalert(1)",
                "http://a.example/", "file:///a", "/a", "app:a", "app://a#b"))
        .allMatch(
            uri ->
                api.admin().patch("/admin/config", Map.of("values", Map.of(KEY, uri))).status()
                    == 422);
  }
}
