package io.kodama.platform.outbound;

import static io.kodama.platform.config.SettingType.networks;

import io.kodama.platform.config.IpNetwork;
import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;
import java.util.List;

/** Settings for requests to URLs that users supply. */
public final class OutboundSettings {

  /** The private networks that the server may call. */
  public static final SettingsGroup<List<IpNetwork>> ALLOWED_NETWORKS =
      new SettingsGroup<>(OutboundSettings::read);

  private static final Setting<List<IpNetwork>> NETWORKS =
      ALLOWED_NETWORKS.add(
          "outbound.allowed-networks",
          "",
          networks(),
          "Private networks that the server can call for push services, outgoing webhooks, bots,"
              + " link previews and OAuth client metadata, with or without TLS. Other private"
              + " addresses are blocked to prevent server-side request forgery (SSRF), because"
              + " users choose these URLs.");
  private static final Setting<List<IpNetwork>> DEPRECATED_ALIAS =
      ALLOWED_NETWORKS.add(
          "push.private-networks",
          "",
          networks(),
          "Deprecated alias of outbound.allowed-networks. It is ignored if that is set, even to an"
              + " empty list.");

  private OutboundSettings() {}

  private static List<IpNetwork> read(SettingValues v) {
    return v.get(v.isSet(NETWORKS) ? NETWORKS : DEPRECATED_ALIAS);
  }
}
