package io.kodama.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.SettingsCatalog;
import io.kodama.platform.config.HttpConfig;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandLinksTest {

  @ParameterizedTest
  @CsvSource({
    "port=8080, http://localhost:8080, false",
    "base-path=/chat, http://localhost:8080/chat, false",
    "host=192.0.2.7, http://192.0.2.7:8080, false",
    "host=2001:db8::7, http://[2001:db8::7]:8080, false",
    "public-url=https://example.com base-path=/chat, https://example.com/chat, true",
    "acme-domain=example.com port=443, https://example.com, true",
    "acme-domain=example.com port=8443 base-path=/chat, https://example.com:8443/chat, true"
  })
  void shouldUseTheBestKnownAddress(String settings, String address, boolean isPublic) {
    HttpConfig http =
        SettingsCatalog.sources()
            .flags(
                Arrays.stream(settings.split(" "))
                    .map(setting -> setting.split("=", 2))
                    .collect(Collectors.toMap(pair -> "http." + pair[0], pair -> pair[1])))
            .load()
            .http();

    assertThat(CommandLinks.address(http)).isEqualTo(address);
    assertThat(CommandLinks.publicAddress(http).isPresent()).isEqualTo(isPublic);
  }
}
