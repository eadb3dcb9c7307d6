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
          "How long a device counts as connected after its gateway died without a word.");
  static final Setting<Duration> PRESENCE_GRACE =
      SECTION.add(
          "presence.grace",
          "10s",
          duration("0s", "10m"),
          "How long a user stays online after the last device left, so that a flapping phone does"
              + " not blink.");
  static final Setting<Duration> GATEWAY_HELLO_TIMEOUT =
      SECTION.add(
          "gateway.hello-timeout",
          "10s",
          duration("1s", "1m"),
          "How long a new socket may take to authenticate.");
  static final Setting<Duration> GATEWAY_HEARTBEAT =
      SECTION.add(
          "gateway.heartbeat",
          "25s",
          duration("1s", "5m"),
          "How often the server pings; below the 30 to 60 s after which proxies and phone networks"
              + " drop silent connections.");
  static final Setting<Duration> GATEWAY_DRAIN =
      SECTION.add(
          "gateway.drain",
          "30s",
          duration("0s", "10m"),
          "How long an orderly shutdown may take to send clients elsewhere.");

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
