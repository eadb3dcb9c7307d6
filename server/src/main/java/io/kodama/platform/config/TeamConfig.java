package io.kodama.platform.config;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What holds for everybody on a server.
 *
 * @param name what the server is called where people read it
 * @param invites who may invite
 * @param emoji who may add emoji
 * @param editWindow how long a message can be edited; zero: always
 * @param maxFileSize in bytes
 * @param retentionDays how long messages are kept in rooms without a rule of their own; 0: for good
 * @param roomRetention who may give a room such a rule
 * @param emailDomains where anybody may register: whose addresses they have to prove; empty: none
 * @param fileQuota how many bytes of files the server keeps; 0: any number
 * @param fileQuotaPerPerson how many of them each person may have sent; 0: any number
 */
public record TeamConfig(
    String name,
    Registration registration,
    Circle invites,
    Circle emoji,
    Duration editWindow,
    long maxFileSize,
    int retentionDays,
    RuledBy roomRetention,
    List<String> emailDomains,
    long fileQuota,
    long fileQuotaPerPerson) {

  /** What holds where nobody said anything else. */
  public static final TeamConfig DEFAULT =
      new TeamConfig(
          "Kodama",
          Registration.OPEN,
          Circle.MEMBERS,
          Circle.MEMBERS,
          Duration.ZERO,
          100L * 1024 * 1024,
          0,
          RuledBy.ADMINS,
          List.of(),
          0,
          0);

  private static final Pattern DOMAIN =
      Pattern.compile("(?=.{3,253}$)[\\p{L}\\p{N}-]+([.][\\p{L}\\p{N}-]+)+");

  /** Who may make an account. */
  public enum Registration {
    OPEN,
    /** Who has an invitation. */
    INVITE,
    /** Nobody, not with an invitation either. */
    CLOSED
  }

  /** Who may do something. */
  public enum Circle {
    ADMINS,
    MEMBERS
  }

  /** Who may say what holds for a room. */
  public enum RuledBy {
    ADMINS,
    /** Its owner too. */
    OWNERS
  }

  /** The same with what somebody chose. */
  public TeamConfig with(TeamChoices choices) {
    return new TeamConfig(
        choices.name().orElse(name),
        choices.registration().orElse(registration),
        choices.invites().orElse(invites),
        choices.emoji().orElse(emoji),
        choices.editWindow().orElse(editWindow),
        choices.maxFileSize().orElse(maxFileSize),
        choices.retentionDays().orElse(retentionDays),
        choices.roomRetention().orElse(roomRetention),
        choices.emailDomains().orElse(emailDomains),
        choices.fileQuota().orElse(fileQuota),
        choices.fileQuotaPerPerson().orElse(fileQuotaPerPerson));
  }

  /** A domain of e-mail addresses as it is kept, also from {@code @example.com}. */
  public static Optional<String> emailDomain(String text) {
    String domain = text.strip().toLowerCase(Locale.ROOT).replaceFirst("^@", "");
    return DOMAIN.matcher(domain).matches() ? Optional.of(domain) : Optional.empty();
  }

  /** Whether who has this address may register by it. */
  public boolean admits(String email) {
    return emailDomains.contains(
        email.substring(email.lastIndexOf('@') + 1).toLowerCase(Locale.ROOT));
  }

  /** The longest retention period that can be set, in days. */
  public static final int MAX_RETENTION_DAYS = 36_500;
}
