package io.kodama.feature.mailbox;

import static io.kodama.platform.config.SettingType.integer;
import static io.kodama.platform.config.SettingType.matching;
import static io.kodama.platform.config.SettingType.oneOf;
import static io.kodama.platform.config.SettingType.text;

import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;
import io.kodama.platform.mail.MailConfig;
import io.kodama.platform.mail.OAuthSettings;
import io.kodama.platform.mail.imap.ImapConfig;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Settings for incoming email. */
public final class MailboxSettings {

  /** Empty if no mailbox is configured. */
  public static final SettingsGroup<Optional<ImapConfig>> GROUP =
      new SettingsGroup<>(MailboxSettings::read).runtime();

  private static final Setting<String> HOST =
      GROUP.gated(
          MailboxFeature.GATE,
          GROUP.add(
              "mailbox.host",
              "",
              matching("|[^\\s:/]+", "a host name or IP address"),
              "The IMAP server of the mailbox whose email is posted to channels. If empty, incoming email is off."));
  private static final Setting<Integer> PORT =
      GROUP.add(
          "mailbox.port",
          "993",
          integer(1, 65535),
          "The IMAP port: usually 993, or 143 when mailbox.security is starttls.");
  private static final Setting<MailConfig.Security> SECURITY =
      GROUP.add(
          "mailbox.security",
          "tls",
          oneOf(MailConfig.Security.class),
          "Encryption of the IMAP connection: tls uses implicit TLS, starttls requires an upgrade with STARTTLS, and none is for an IMAP server on this machine.");
  private static final Setting<String> ADDRESS =
      GROUP.add(
          "mailbox.address",
          "",
          matching("|[^\\s@<>,;\"+]+@[^\\s@<>,;\"]+", "an email address without a plus sign"),
          "The mailbox's email address. With chat@example.com, a channel's address is chat+TOKEN@example.com.");
  private static final Setting<String> USERNAME =
      GROUP.add("mailbox.username", "", text(), "The IMAP username. Defaults to mailbox.address.");
  private static final Setting<String> PASSWORD =
      GROUP.secretFor("mailbox.password", List.of(HOST, PORT, SECURITY), "The IMAP password.");
  private static final OAuthSettings OAUTH =
      new OAuthSettings(GROUP, "mailbox", "mailbox.address", HOST, PORT, SECURITY, PASSWORD);

  private MailboxSettings() {}

  private static Optional<ImapConfig> read(SettingValues v) {
    if (v.get(HOST).isEmpty()) {
      return Optional.empty();
    }
    String address = v.get(ADDRESS);
    if (address.isEmpty()) {
      v.reject("mailbox.address: required when mailbox.host is set");
    }
    return Optional.of(
        new ImapConfig(
            v.get(HOST),
            v.get(PORT),
            v.get(SECURITY),
            address.toLowerCase(Locale.ROOT),
            v.get(USERNAME).isEmpty() ? address : v.get(USERNAME),
            v.get(PASSWORD),
            OAUTH.read(v)));
  }
}
