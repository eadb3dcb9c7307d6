package io.kodama.platform.config;

import static io.kodama.platform.config.SettingType.duration;

import java.time.Duration;

/** Settings for connections and presence. */
public final class GatewaySettings {

  public static final SettingsSection SECTION = new SettingsSection();

  static final Setting<Duration> PRESENCE_LEASE =
      SECTION.add(
          "presence.lease",
          "45s",
          duration("3s", "10m"),
          "How long a device still counts as connected after its gateway crashes.");
  static final Setting<Duration> PRESENCE_GRACE =
      SECTION.add(
          "presence.grace",
          "10s",
          duration("0s", "10m"),
          "How long a user stays online after their last device disconnects, so that brief"
              + " reconnects do not change their presence.");
  static final Setting<Duration> GATEWAY_HELLO_TIMEOUT =
      SECTION.add(
          "gateway.hello-timeout",
          "10s",
          duration("1s", "1m"),
          "How long a new WebSocket connection has to authenticate.");
  static final Setting<Duration> GATEWAY_HEARTBEAT =
      SECTION.add(
          "gateway.heartbeat",
          "25s",
          duration("1s", "5m"),
          "Interval between WebSocket pings from the server. Keep it below the 30 to 60 seconds"
              + " after which proxies and mobile networks drop idle connections.");
  static final Setting<Duration> GATEWAY_DRAIN =
      SECTION.add(
          "gateway.drain",
          "30s",
          duration("0s", "10m"),
          "How long a graceful shutdown can take to move clients to other gateways.");

  private GatewaySettings() {}

  static GatewayConfig read(SettingValues v) {
    int signals = v.get(LimitSettings.SIGNALS);
    return new GatewayConfig(
        v.get(GATEWAY_HELLO_TIMEOUT),
        v.get(GATEWAY_HEARTBEAT),
        v.get(LimitSettings.FRAME_BYTES),
        v.get(LimitSettings.OUTBOX_BYTES),
        v.get(LimitSettings.USER_CONNECTIONS),
        Rate.perSecond(v.get(LimitSettings.MESSAGES), v.get(LimitSettings.MESSAGES_BURST)),
        Rate.perSecond(signals, signals),
        v.get(LimitSettings.WATCHED),
        v.get(LimitSettings.QUEUE_DELAY),
        v.get(LimitSettings.CONNECTIONS),
        v.get(GATEWAY_DRAIN));
  }
}
