package io.kodama.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.kodama.api.base.ApiException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KodamaApiClientTest {

  @ParameterizedTest
  @ValueSource(strings = {"localhost:8080", "ws://localhost:8080", "/api/v1"})
  void shouldRejectAnUnusableServerUrl(String url) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> KodamaApiClient.at(URI.create(url)))
        .withMessageContaining(url);
  }

  @ParameterizedTest
  @CsvSource({"text/html, <h1>Bad Gateway</h1>", "application/problem+json, {"})
  void shouldFindNoProblemInAnotherResponse(String type, String body) {
    HttpHeaders headers = HttpHeaders.of(Map.of("Content-Type", List.of(type)), (_, _) -> true);

    assertThat(KodamaApiClient.problem(new ApiException(502, "failed", headers, body))).isEmpty();
  }

  @Test
  void shouldFindNoProblemInANetworkError() {
    assertThat(KodamaApiClient.problem(new ApiException(new IOException("reset")))).isEmpty();
  }
}
