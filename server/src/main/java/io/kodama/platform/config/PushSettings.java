package io.kodama.platform.config;

import static io.kodama.platform.config.SettingType.duration;
import static io.kodama.platform.config.SettingType.flag;
import static io.kodama.platform.config.SettingType.matching;
import static io.kodama.platform.config.SettingType.networks;
import static io.kodama.platform.config.SettingType.oneOf;
import static io.kodama.platform.config.SettingType.path;
import static io.kodama.platform.config.SettingType.text;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Settings for push notifications. */
final class PushSettings {

  static final SettingsSection SECTION = new SettingsSection();

  static final Setting<Duration> WAIT =
      SECTION.add(
          "push.wait",
          "5s",
          duration("0s", "5m"),
          "How long a connected device has to say that it shows a message, before its user is notified elsewhere.");
  static final Setting<Duration> PAUSE =
      SECTION.add(
          "push.pause",
          "10s",
          duration("0s", "1h"),
          "Shortest time between two notifications of one room on one device; what comes meanwhile is told as one.");
  static final Setting<Duration> EXPIRY =
      SECTION.add(
          "push.expiry",
          "1d",
          duration("1m", "28d"),
          "A message older than this is not worth a notification any more, whatever kept it.");
  static final Setting<PushConfig.Contents> CONTENTS =
      SECTION.add(
          "push.contents",
          "encrypted",
          oneOf(PushConfig.Contents.class),
          "Which notifications say what was written, and not only who wrote: those that only the device can read (Web Push), all, or none.");
  static final Setting<String> CONTACT =
      SECTION.add(
          "push.contact",
          "mailto:admin@example.com",
          matching("(mailto:|https://)[^\\s\"\\\\]+", "a mailto: or https: URL"),
          "Where the push services of browsers reach whoever runs this server; some want a real one.");
  static final Setting<List<IpNetwork>> NETWORKS =
      SECTION.add(
          "push.private-networks",
          "",
          networks(),
          "Private addresses that the server may call for push services, outgoing webhooks and bots, also without TLS. Users choose these URLs: without this rule, any user could make the server call machines behind your firewall.");
  static final Setting<Path> FCM_KEY_FILE =
      SECTION.add(
          "push.fcm-key-file",
          "",
          path(),
          "Service account of Firebase Cloud Messaging (JSON), for Android apps; without it there is no `fcm`.");
  static final Setting<String> FCM_URL =
      SECTION.add(
          "push.fcm-url",
          "https://fcm.googleapis.com",
          matching("https?://[^\\s]+[^/\\s]", "a URL without a slash at its end"),
          "Where that service is; another address for an emulator.");
  static final Setting<Path> APNS_KEY_FILE =
      SECTION.add(
          "push.apns-key-file",
          "",
          path(),
          "Signing key of Apple's push service (.p8), for iOS apps; without it there is no `apns`.");
  static final Setting<String> APNS_KEY_ID =
      SECTION.add("push.apns-key-id", "", text(), "The key's id, ten characters.");
  static final Setting<String> APNS_TEAM_ID =
      SECTION.add("push.apns-team-id", "", text(), "The team's id, ten characters.");
  static final Setting<String> APNS_TOPIC =
      SECTION.add("push.apns-topic", "", text(), "The app's bundle id.");
  static final Setting<String> APNS_URL =
      SECTION.add(
          "push.apns-url",
          "https://api.push.apple.com",
          matching("https?://[^\\s]+[^/\\s]", "a URL without a slash at its end"),
          "Where that service is; https://api.sandbox.push.apple.com for apps that are being developed.");
  static final Setting<String> WEBHOOK_URL =
      SECTION.add(
          "push.webhook-url",
          "",
          matching("|https?://[^\\s]+", "a URL"),
          "A server of yours that passes notifications on to whatever else there is; without it there is no `webhook`.");
  static final Setting<String> WEBHOOK_SECRET =
      SECTION.secret(
          "push.webhook-secret",
          "",
          "What calls to it are signed with, at least 16 characters; see docs/push.md.");
  static final Setting<Boolean> LOG =
      SECTION.add(
          "push.log",
          "false",
          flag(),
          "Whether devices may have their notifications written to the server's log, for development.");

  private PushSettings() {}

  static PushConfig read(SettingValues v) {
    Optional<Path> fcmKey = file(v.get(FCM_KEY_FILE));
    Optional<Path> apnsKey = file(v.get(APNS_KEY_FILE));
    String webhook = v.get(WEBHOOK_URL);
    return new PushConfig(
        v.get(WAIT),
        v.get(PAUSE),
        v.get(EXPIRY),
        v.get(CONTENTS),
        v.get(CONTACT),
        v.get(NETWORKS),
        fcmKey.map(key -> new PushConfig.Fcm(key, v.get(FCM_URL))),
        apnsKey.map(
            key ->
                new PushConfig.Apns(
                    key,
                    v.get(APNS_KEY_ID),
                    v.get(APNS_TEAM_ID),
                    v.get(APNS_TOPIC),
                    v.get(APNS_URL))),
        webhook.isEmpty()
            ? Optional.empty()
            : Optional.of(new PushConfig.Webhook(webhook, v.get(WEBHOOK_SECRET))),
        v.get(LOG));
  }

  private static Optional<Path> file(Path path) {
    return path.toString().isEmpty() ? Optional.empty() : Optional.of(path);
  }
}
