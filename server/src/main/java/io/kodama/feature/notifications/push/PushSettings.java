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
          "How long to wait for a connected device to confirm that it displayed a message before"
              + " sending the user a push notification.");
  private static final Setting<Duration> PAUSE =
      GROUP.add(
          "push.pause",
          "10s",
          duration("0s", "1h"),
          "Minimum interval between two notifications for the same room on one device. Messages"
              + " that arrive in between are combined into one notification.");
  private static final Setting<Duration> EXPIRY =
      GROUP.add(
          "push.expiry",
          "1d",
          duration("1m", "28d"),
          "Maximum age of a message for which a notification is still sent. Older pending"
              + " notifications are dropped.");
  private static final Setting<PushConfig.Contents> CONTENTS =
      GROUP.add(
          "push.contents",
          "encrypted",
          oneOf(PushConfig.Contents.class),
          "Which notifications include the message text in addition to the sender: `encrypted`"
              + " (only Web Push, which only the device can decrypt), `all` or `none`.");
  private static final Setting<String> CONTACT =
      GROUP.add(
          "push.contact",
          "mailto:admin@example.com",
          matching("(mailto:|https://)[^\\s\"\\\\]+", "a mailto: or https: URL"),
          "Contact address of the server's administrator, sent to browser push services (the VAPID"
              + " subject). Some services require a real address.");
  private static final Setting<Path> FCM_KEY_FILE =
      GROUP.add(
          "push.fcm-key-file",
          "",
          path(),
          "Path to the Firebase Cloud Messaging (FCM) service account key (JSON), for Android apps."
              + " Enables the `fcm` push service.");
  private static final Setting<String> FCM_URL =
      GROUP.add(
          "push.fcm-url",
          "https://fcm.googleapis.com",
          matching("https?://[^\\s]+[^/\\s]", "a URL without a trailing slash"),
          "Base URL of the FCM API. Change it to use an emulator.");
  private static final Setting<Path> APNS_KEY_FILE =
      GROUP.add(
          "push.apns-key-file",
          "",
          path(),
          "Path to the Apple Push Notification service (APNs) signing key (.p8), for iOS apps."
              + " Enables the `apns` push service.");
  private static final Setting<String> APNS_KEY_ID =
      GROUP.add("push.apns-key-id", "", text(), "Key ID of the APNs signing key (10 characters).");
  private static final Setting<String> APNS_TEAM_ID =
      GROUP.add("push.apns-team-id", "", text(), "Apple Developer team ID (10 characters).");
  private static final Setting<String> APNS_TOPIC =
      GROUP.add("push.apns-topic", "", text(), "Bundle ID of the iOS app.");
  private static final Setting<String> APNS_URL =
      GROUP.add(
          "push.apns-url",
          "https://api.push.apple.com",
          matching("https?://[^\\s]+[^/\\s]", "a URL without a trailing slash"),
          "Base URL of APNs. Use https://api.sandbox.push.apple.com for development builds.");
  private static final Setting<String> WEBHOOK_URL =
      GROUP.add(
          "push.webhook-url",
          "",
          matching("|https?://[^\\s]+", "a URL"),
          "URL of your own relay that forwards notifications to other services. Enables the"
              + " `webhook` push service.");
  private static final Setting<String> WEBHOOK_SECRET =
      GROUP.secret(
          "push.webhook-secret",
          "",
          "Secret that signs requests to `push.webhook-url`, at least 16 characters. See"
              + " docs/admin/notifications.md.");
  private static final Setting<Boolean> LOG =
      GROUP.add(
          "push.log",
          "false",
          flag(),
          "Whether devices can subscribe to a push service that writes their notifications to the"
              + " server log. For development.");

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
          "push.apns-key-file: also requires push.apns-key-id, push.apns-team-id and"
              + " push.apns-topic");
    }
    if (push.webhook().filter(webhook -> webhook.secret().length() < 16).isPresent()) {
      problems.add(
          "push.webhook-secret: must have at least 16 characters when push.webhook-url is set");
    }
  }
}
