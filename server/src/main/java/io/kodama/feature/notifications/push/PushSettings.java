package io.kodama.feature.notifications.push;

import static io.kodama.platform.config.SettingType.duration;
import static io.kodama.platform.config.SettingType.flag;
import static io.kodama.platform.config.SettingType.matching;
import static io.kodama.platform.config.SettingType.oneOf;
import static io.kodama.platform.config.SettingType.path;
import static io.kodama.platform.config.SettingType.text;

import io.kodama.platform.config.Config;
import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;
import io.kodama.platform.outbound.OutboundSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Settings for push notifications. */
public final class PushSettings {

  public static final SettingsGroup<PushConfig> GROUP =
      new SettingsGroup<>(PushSettings::read, PushSettings::validate);

  private static final Setting<Duration> WAIT =
      GROUP.add(
          "push.wait",
          "5s",
          duration("0s", "5m"),
          "How long a connected device has to say that it shows a message, before its user is notified elsewhere.");
  private static final Setting<Duration> PAUSE =
      GROUP.add(
          "push.pause",
          "10s",
          duration("0s", "1h"),
          "Shortest time between two notifications of one room on one device; what comes meanwhile is told as one.");
  private static final Setting<Duration> EXPIRY =
      GROUP.add(
          "push.expiry",
          "1d",
          duration("1m", "28d"),
          "A message older than this is not worth a notification any more, whatever kept it.");
  private static final Setting<PushConfig.Contents> CONTENTS =
      GROUP.add(
          "push.contents",
          "encrypted",
          oneOf(PushConfig.Contents.class),
          "Which notifications say what was written, and not only who wrote: those that only the device can read (Web Push), all, or none.");
  private static final Setting<String> CONTACT =
      GROUP.add(
          "push.contact",
          "mailto:admin@example.com",
          matching("(mailto:|https://)[^\\s\"\\\\]+", "a mailto: or https: URL"),
          "Where the push services of browsers reach whoever runs this server; some want a real one.");
  private static final Setting<Path> FCM_KEY_FILE =
      GROUP.add(
          "push.fcm-key-file",
          "",
          path(),
          "Service account of Firebase Cloud Messaging (JSON), for Android apps; without it there is no `fcm`.");
  private static final Setting<String> FCM_URL =
      GROUP.add(
          "push.fcm-url",
          "https://fcm.googleapis.com",
          matching("https?://[^\\s]+[^/\\s]", "a URL without a slash at its end"),
          "Where that service is; another address for an emulator.");
  private static final Setting<Path> APNS_KEY_FILE =
      GROUP.add(
          "push.apns-key-file",
          "",
          path(),
          "Signing key of Apple's push service (.p8), for iOS apps; without it there is no `apns`.");
  private static final Setting<String> APNS_KEY_ID =
      GROUP.add("push.apns-key-id", "", text(), "The key's id, ten characters.");
  private static final Setting<String> APNS_TEAM_ID =
      GROUP.add("push.apns-team-id", "", text(), "The team's id, ten characters.");
  private static final Setting<String> APNS_TOPIC =
      GROUP.add("push.apns-topic", "", text(), "The app's bundle id.");
  private static final Setting<String> APNS_URL =
      GROUP.add(
          "push.apns-url",
          "https://api.push.apple.com",
          matching("https?://[^\\s]+[^/\\s]", "a URL without a slash at its end"),
          "Where that service is; https://api.sandbox.push.apple.com for apps that are being developed.");
  private static final Setting<String> WEBHOOK_URL =
      GROUP.add(
          "push.webhook-url",
          "",
          matching("|https?://[^\\s]+", "a URL"),
          "A server of yours that passes notifications on to whatever else there is; without it there is no `webhook`.");
  private static final Setting<String> WEBHOOK_SECRET =
      GROUP.secret(
          "push.webhook-secret",
          "",
          "What calls to it are signed with, at least 16 characters; see docs/push.md.");
  private static final Setting<Boolean> LOG =
      GROUP.add(
          "push.log",
          "false",
          flag(),
          "Whether devices may have their notifications written to the server's log, for development.");

  private PushSettings() {}

  private static PushConfig read(SettingValues v) {
    Optional<Path> fcmKey = v.findPath(FCM_KEY_FILE);
    Optional<Path> apnsKey = v.findPath(APNS_KEY_FILE);
    String webhook = v.get(WEBHOOK_URL);
    return new PushConfig(
        v.get(WAIT),
        v.get(PAUSE),
        v.get(EXPIRY),
        v.get(CONTENTS),
        v.get(CONTACT),
        v.get(OutboundSettings.ALLOWED_NETWORKS),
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

  private static void validate(Config config, List<String> problems) {
    PushConfig push = config.get(GROUP);
    if (push.apns()
        .filter(apns -> apns.keyId().isEmpty() || apns.teamId().isEmpty() || apns.topic().isEmpty())
        .isPresent()) {
      problems.add(
          "push.apns-key-file: needs push.apns-key-id, push.apns-team-id and push.apns-topic too");
    }
    if (push.webhook().filter(webhook -> webhook.secret().length() < 16).isPresent()) {
      problems.add("push.webhook-secret: push.webhook-url needs one of 16 characters");
    }
  }
}
