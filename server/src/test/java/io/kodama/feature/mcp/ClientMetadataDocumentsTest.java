package io.kodama.feature.mcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientMetadataDocumentsTest {

  private static final String ID = "https://a.example/client.json";
  private static final String DOCUMENT =
      """
      {"client_id": "https://a.example/client.json", "client_name": "Desk", "logo_uri": 5,
       "redirect_uris": ["https://a.example/cb", "desk://cb"],
       "token_endpoint_auth_method": "private_key_jwt",
       "token_endpoint_auth_methods_supported": ["private_key_jwt", "none"]}""";

  private Instant now = Instant.EPOCH;
  private ClientMetadataDocuments.@Nullable Response response;
  private final ClientMetadataDocuments documents =
      new ClientMetadataDocuments(
          _ -> Optional.ofNullable(response).orElseThrow(IOException::new), () -> now);

  /** Status 0 is a network error. */
  private OAuthClient load(int status, String cacheControl) {
    response =
        status == 0 ? null : new ClientMetadataDocuments.Response(status, cacheControl, DOCUMENT);
    return documents.load(ID, List.of());
  }

  @ParameterizedTest
  @CsvSource({"0", "403", "503"})
  void shouldUseTheLastDocumentForAWeekIfTheDownloadFails(int status) {
    OAuthClient client = load(200, "");
    now = now.plus(Duration.ofDays(7));
    assertThat(load(status, "")).isEqualTo(client);
    now = now.plusSeconds(1);
    assertThatThrownBy(() -> load(status, ""))
        .hasMessageContaining("mcp.client-metadata-documents");
  }

  @Test
  void shouldNotReuseAWithdrawnOrUncacheableDocument() {
    load(200, "");
    assertThatThrownBy(() -> load(404, "")).hasMessageContaining("404");
    assertThatThrownBy(() -> load(503, "")).hasMessageContaining("503");
    load(200, "no-store");
    assertThatThrownBy(() -> load(503, "")).hasMessageContaining("503");
  }

  @Test
  void shouldUseTheSupportedAlternatives() {
    assertThat(ClientMetadataDocuments.parse(ID, DOCUMENT, List.of()))
        .isEqualTo(new OAuthClient(ID, "Desk", List.of(URI.create("https://a.example/cb")), null));
  }

  @ParameterizedTest
  @CsvSource({
    "client.json, its own URL",
    "client_name, client_name",
    "redirect_uris, redirect_uris",
    "none, method none",
    "{, malformed"
  })
  void shouldRejectDocumentWithout(String part, String reason) {
    assertThatThrownBy(
            () -> ClientMetadataDocuments.parse(ID, DOCUMENT.replace(part, "x"), List.of()))
        .hasMessageContaining(reason);
  }

  @Test
  void shouldAcceptOrRejectEveryMutation() {
    Random random = new Random(1);
    for (int i = 0; i < 300; i++) {
      StringBuilder text = new StringBuilder(DOCUMENT);
      text.setCharAt(random.nextInt(text.length()), (char) random.nextInt(128));
      try {
        assertThat(ClientMetadataDocuments.parse(ID, text.toString(), List.of()).redirectUris())
            .isNotEmpty()
            .allMatch(RedirectUris::isAllowed);
      } catch (OAuthException e) {
        assertThat(e.error().getCode()).isIn("invalid_client", "invalid_redirect_uri");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'', 0",
    "'public, Max-Age=60', 60",
    "max-age=86400, 3600",
    "'max-age=60, no-store', 0"
  })
  void shouldFollowCacheControl(String header, long seconds) {
    assertThat(ClientMetadataDocuments.cacheSeconds(header)).isEqualTo(seconds);
  }
}
