package io.kodama.platform.mail;

import static io.kodama.platform.config.SettingType.duration;
import static io.kodama.platform.config.SettingType.integer;
import static io.kodama.platform.config.SettingType.matching;
import static io.kodama.platform.config.SettingType.oneOf;
import static io.kodama.platform.config.SettingType.text;

import io.kodama.platform.config.Config;
import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.HttpSettings;
import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;
import java.net.IDN;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Settings for outgoing email. */
public final class MailSettings {

  /** Empty if no mail server is configured. */
  public static final SettingsGroup<Optional<MailConfig>> GROUP =
      new SettingsGroup<>(MailSettings::read, MailSettings::validate).runtime();

  private static final Setting<String> HOST =
      GROUP.add(
          "mail.host",
          "",
          matching("|[^\\s:/]+", "a host name or IP address"),
          "The SMTP server for outgoing email, such as password resets and invitations. If empty,"
              + " email is disabled. Requires http.public-url.");
  private static final Setting<Integer> PORT =
      GROUP.add(
          "mail.port",
          "587",
          integer(1, 65535),
          "The SMTP port: usually 587, or 465 when mail.security is tls.");
  private static final Setting<MailConfig.Security> SECURITY =
      GROUP.add(
          "mail.security",
          "starttls",
          oneOf(MailConfig.Security.class),
          "Encryption of the SMTP connection: starttls requires an upgrade with STARTTLS, tls uses"
              + " implicit TLS, and none is for an SMTP server on this machine.");
  private static final Setting<String> USERNAME =
      GROUP.add(
          "mail.username",
          "",
          text(),
          "The SMTP username. If empty, the server does not authenticate with a password.");
  private static final Setting<String> PASSWORD =
      GROUP.secretFor("mail.password", List.of(HOST, PORT, SECURITY), "The SMTP password.");
  private static final Setting<String> FROM =
      GROUP.add(
          "mail.from",
          "",
          matching("|[^\\s@<>,;\"]+@[^\\s@<>,;\"]+", "an email address"),
          "The sender address of outgoing email. The team name is used as the display name.");

  private static final Setting<String> EHLO_NAME =
      GROUP.add(
          "mail.ehlo-name",
          "",
          matching(
              "|[A-Za-z0-9]([A-Za-z0-9.-]{0,251}[A-Za-z0-9])?|\\[(IPv6:)?[0-9A-Fa-f:.]{2,45}\\]",
              "a host name such as chat.example.com"),
          "The host name sent in the SMTP EHLO command. Defaults to the host of http.public-url.");
  private static final OAuthSettings OAUTH =
      new OAuthSettings(GROUP, "mail", "mail.from", HOST, PORT, SECURITY, PASSWORD);

  private static final Setting<MailConfig.MissedMessages> MISSED_MESSAGES =
      GROUP.add(
          "mail.missed-messages",
          "links",
          oneOf(MailConfig.MissedMessages.class),
          "Email for unread mentions and direct messages: `links` names the room and the sender,"
              + " `text` adds the message text unless push.contents is `none`, and `none` sends no"
              + " such email.");
  private static final Setting<Duration> MISSED_DELAY =
      GROUP.add(
          "mail.missed-delay",
          "15m",
          duration("1s", "1d"),
          "How long a mention or direct message must stay unread before it is emailed. It is also"
              + " the minimum interval between two such emails to one user.");

  private MailSettings() {}

  private static Optional<MailConfig> read(SettingValues v) {
    String host = v.get(HOST);
    if (host.isEmpty()) {
      return Optional.empty();
    }
    Optional<MailConfig.OAuth> oauth = OAUTH.read(v);
    return Optional.of(
        new MailConfig(
            host,
            v.get(PORT),
            v.get(SECURITY),
            oauth.isPresent() && v.get(USERNAME).isEmpty() ? v.get(FROM) : v.get(USERNAME),
            v.get(PASSWORD),
            v.get(FROM),
            v.get(EHLO_NAME).isEmpty()
                ? v.get(HttpSettings.PUBLIC_URL).map(MailSettings::hostOf).orElse("")
                : v.get(EHLO_NAME),
            oauth,
            v.get(MISSED_MESSAGES),
            v.get(MISSED_DELAY)));
  }

  /** Returns the URL's host in EHLO syntax. {@link URI} does not parse international names. */
  private static String hostOf(String publicUrl) {
    String host = publicUrl.replaceFirst("^https?://(.*@)?", "").replaceFirst("\\.?(:\\d*)?$", "");
    if (host.startsWith("[")) {
      return "[IPv6:" + host.substring(1);
    }
    if (host.matches("[\\d.]+")) {
      return "[" + host + "]";
    }
    try {
      return IDN.toASCII(host, IDN.ALLOW_UNASSIGNED);
    } catch (IllegalArgumentException e) {
      throw new ConfigException("http.public-url: " + host + " is not a valid host name", e);
    }
  }

  private static void validate(Config config, List<String> problems) {
    Optional<MailConfig> mail = config.get(GROUP);
    if (mail.isPresent() && mail.get().from().isEmpty()) {
      problems.add("mail.from: a sender address is required when mail.host is set");
    }
    if (mail.isPresent() && config.http().publicUrl().isEmpty()) {
      problems.add("http.public-url: required when mail.host is set, for the links in emails");
    }
    if (mail.isEmpty()
        && config.team().emailDomains().filter(domains -> !domains.isEmpty()).isPresent()) {
      problems.add(
          "team.email-domains: requires mail.host, because addresses are verified by email");
    }
  }
}
