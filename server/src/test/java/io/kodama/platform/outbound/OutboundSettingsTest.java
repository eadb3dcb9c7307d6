package io.kodama.platform.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.app.SettingsCatalog;
import io.kodama.feature.notifications.push.PushSettings;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.ConfigSources;
import io.kodama.platform.config.IpNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutboundSettingsTest {

  private static final String NETWORK = "192.0.2.0/24";

  @Test
  void shouldAllowNoPrivateNetworkByDefault() {
    assertAllowed(SettingsCatalog.sources());
  }

  @ParameterizedTest
  @CsvSource({
    "outbound.allowed-networks, KODAMA_OUTBOUND_ALLOWED_NETWORKS",
    "push.private-networks, KODAMA_PUSH_PRIVATE_NETWORKS"
  })
  void shouldAcceptEitherNameFromEverySource(String key, String variable, @TempDir Path folder)
      throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("kodama.yaml"), key.replace(".", ":\n  ") + ": [" + NETWORK + "]\n");

    assertAllowed(SettingsCatalog.sources().file(file), NETWORK);
    assertAllowed(SettingsCatalog.sources().environment(Map.of(variable, NETWORK)), NETWORK);
    assertAllowed(SettingsCatalog.sources().commandLine(Map.of(key, NETWORK)), NETWORK);
    assertThatThrownBy(() -> SettingsCatalog.sources().flags(Map.of(key, "intranet/8")).load())
        .hasMessageStartingWith(key + ": 'intranet/8' is not allowed");
  }

  @Test
  void shouldPreferTheStandardNameFromAnySource() {
    assertAllowed(withBothNames(NETWORK), NETWORK);
  }

  @Test
  void shouldPreferTheStandardNameEvenIfEmpty() {
    assertAllowed(withBothNames(""));
  }

  private static ConfigSources withBothNames(String standardValue) {
    return SettingsCatalog.sources()
        .environment(Map.of("KODAMA_OUTBOUND_ALLOWED_NETWORKS", standardValue))
        .commandLine(Map.of("push.private-networks", "198.51.100.0/24"));
  }

  private static void assertAllowed(ConfigSources sources, String... expected) {
    Config config = sources.load();
    List<IpNetwork> allowed = config.get(OutboundSettings.ALLOWED_NETWORKS);

    assertThat(allowed).isEqualTo(Arrays.stream(expected).map(IpNetwork::parse).toList());
    assertThat(config.get(PushSettings.GROUP).networks()).isEqualTo(allowed);
    assertThat(sources.warnings()).isEmpty();
  }
}
