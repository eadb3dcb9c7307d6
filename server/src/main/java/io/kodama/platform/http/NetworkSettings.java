package io.kodama.platform.http;

import io.kodama.platform.config.IpNetwork;
import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingType;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The settings of the {@link NetworkPolicy}. */
public final class NetworkSettings {

  public static final SettingsGroup<NetworkPolicy> GROUP =
      new SettingsGroup<>(NetworkSettings::read).runtime();

  /** The fallback matches no client. Loopback could be a reverse proxy. */
  private static final Setting<List<IpNetwork>> ALLOWED =
      GROUP.failClosed(
          "0.0.0.0/32",
          GROUP.add(
              "network.allowed",
              "",
              SettingType.networks(),
              "The client addresses that can use the server (an IP allowlist). If empty, every address can. Behind a reverse proxy, set `http.trusted-proxies` first."));

  private static final Map<IntegrationType, Setting<List<IpNetwork>>> INTEGRATIONS =
      Map.of(
          IntegrationType.API_KEYS, exception("network.api-keys", "requests with an API key"),
          IntegrationType.SCIM, exception("network.scim", "SCIM requests with an API key"),
          IntegrationType.WEBHOOKS, exception("network.webhooks", "messages to incoming webhooks"),
          IntegrationType.BOTS,
              exception("network.bots", "requests with a bot token, and use the Slack API"),
          IntegrationType.MCP,
              exception("network.mcp", "the MCP and OAuth requests of AI assistants"));

  private NetworkSettings() {}

  private static Setting<List<IpNetwork>> exception(String key, String requests) {
    return GROUP.failClosed(
        "",
        GROUP.add(
            key,
            "",
            SettingType.networks(),
            "Addresses outside `network.allowed` that can send " + requests + "."));
  }

  private static NetworkPolicy read(SettingValues values) {
    Map<IntegrationType, List<IpNetwork>> integrations = new EnumMap<>(IntegrationType.class);
    INTEGRATIONS.forEach((type, setting) -> integrations.put(type, values.get(setting)));
    return new NetworkPolicy(values.get(ALLOWED), Map.copyOf(integrations));
  }
}
