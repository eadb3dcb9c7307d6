package io.kodama.feature.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RedirectUrisTest {

  @ParameterizedTest
  @CsvSource({
    "https://a.example/cb, https://a.example/cb, true",
    "https://a.example/cb, https://a.example:8443/cb, false",
    "https://a.example/cb, https://a.example/cb/, false",
    "https://a.example/cb, https://a.example/cb?x, false",
    "http://localhost/cb, http://localhost:4000/cb, true",
    "http://127.0.0.1:1/cb, http://127.0.0.1:2/cb, true",
    "http://[::1]:1/cb, http://[::1]:2/cb, true",
    "http://localhost/cb, http://127.0.0.1/cb, false",
    "http://localhost/cb, http://localhost:1/other, false",
    "http://localhost/cb, http://a@localhost/cb, false"
  })
  void shouldMatchExactlyExceptForLoopbackPort(URI registered, URI requested, boolean expected) {
    assertThat(RedirectUris.matches(registered, requested)).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://a.example/",
        "http://localhost.a.example/",
        "javascript://localhost/",
        "https://a.example/#b",
        "https:///a",
        "//localhost/",
        "https://a.example:65536/"
      })
  void shouldRejectUnsafeUri(URI uri) {
    assertThat(RedirectUris.isAllowed(uri)).isFalse();
  }
}
