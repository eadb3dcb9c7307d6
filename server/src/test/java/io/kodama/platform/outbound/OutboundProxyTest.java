package io.kodama.platform.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.Fuzz;
import io.kodama.app.SettingsCatalog;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OutboundProxyTest {

  private static OutboundProxy load(String url, String exceptions) {
    return SettingsCatalog.sources()
        .flags(Map.of("outbound.proxy", url, "outbound.proxy-exceptions", exceptions))
        .load()
        .get(OutboundSettings.PROXY)
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "https://a.test, true",
    "https://notcorp.test, true",
    "https://corp.test.a.test, true",
    "https://CORP.test., false",
    "http://a.corp.test:81, false",
    "https://a.lab.test, false",
    "https://10.1.2.3, false",
    "https://10.2.0.1, true",
    "http://localhost, false",
    "http://[::1], false",
    "socket://a.test:5432, false"
  })
  void shouldApplyToHttpUrlsOutsideTheExceptions(URI url, boolean expected) {
    assertThat(load("http://proxy:3128", "corp.test, *.lab.test, 10.1.0.0/16").appliesTo(url))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "u:hunter2@proxy:1",
        "https://u:hunter2@proxy:1",
        "http://u:hunter2@proxy",
        "http://u:hunter2 @proxy:1",
        "http://u:1#hunter2@proxy:1",
        "http://hunter2@proxy:1"
      })
  void shouldRejectAnInvalidUrlWithoutQuotingIt(String url) {
    assertThatThrownBy(() -> load(url, ""))
        .hasMessageStartingWith("outbound.proxy: ")
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void shouldDecodeAnyPasswordAndNeverShowIt() {
    Fuzz.forEachSeed(
        random -> {
          String password =
              Fuzz.randomText(random, List.of("a", ":", "@", "%", "+", "/", "#", "桜", "[", "]"), 8);
          URI url =
              OutboundProxy.parseUrl(
                  "http://u:" + URLEncoder.encode(password, UTF_8) + "@proxy:3128");
          OutboundProxy proxy = new OutboundProxy(url, ProxyExceptions.parse(List.of()));

          assertThat(proxy.authorization())
              .contains(
                  "Basic " + Base64.getEncoder().encodeToString(("u:" + password).getBytes(UTF_8)));
          assertThat(proxy).hasToString("proxy:3128");
        });
  }

  /** Literals are only parsed, so this sends nothing. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "10.0.0.1",
        "012.0.0.1",
        "0xa000001",
        "167772161",
        "10.1",
        "10.0.0.1.",
        "::ffff:10.0.0.1",
        "fd00::1"
      })
  void shouldBlockEveryNotationOfAPrivateAddress(String host) throws IOException {
    assertThat(new EgressPolicy(List.of()).allowsThroughProxy(host, true)).isFalse();
  }
}
