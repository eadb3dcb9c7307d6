package io.kodama.platform.config;

import static io.kodama.platform.config.SettingType.duration;
import static io.kodama.platform.config.SettingType.integer;
import static io.kodama.platform.config.SettingType.matching;
import static io.kodama.platform.config.SettingType.oneOf;
import static io.kodama.platform.config.SettingType.optional;
import static io.kodama.platform.config.SettingType.size;

import io.kodama.platform.config.TeamConfig.PermittedUsers;
import io.kodama.platform.config.TeamConfig.RegistrationPolicy;
import io.kodama.platform.config.TeamConfig.RoomOverridePolicy;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Configuration equivalents of the settings that administrators change at runtime. A value set here
 * takes precedence and cannot be changed at runtime.
 */
public final class TeamSettings {

  public static final SettingsSection SECTION = new SettingsSection();

  private static final String MAX_QUOTA = "1024TiB";

  static final Setting<Optional<String>> NAME =
      SECTION.add(
          "team.name",
          "",
          optional(matching("[^\\p{Cntrl}]{1,100}", "1 to 100 characters")),
          "What the server is called in invitations. This and the next ones, up to"
              + " team.email-domains, are chosen by administrators while the server runs, unless"
              + " they are set here.");
  static final Setting<Optional<RegistrationPolicy>> REGISTRATION =
      SECTION.add(
          "team.registration",
          "",
          optional(oneOf(RegistrationPolicy.class)),
          "Who may make an account: anybody (unless an administrator chose otherwise), who is"
              + " invited, or nobody.");
  static final Setting<Optional<PermittedUsers>> INVITES =
      SECTION.add(
          "team.invites", "", optional(oneOf(PermittedUsers.class)), "Who may invite others.");
  static final Setting<Optional<PermittedUsers>> EMOJI =
      SECTION.add(
          "team.emoji",
          "",
          optional(oneOf(PermittedUsers.class)),
          "Who may add emoji of the server's own.");
  static final Setting<Optional<Duration>> EDIT_WINDOW =
      SECTION.add(
          "team.edit-window",
          "",
          optional(duration("0s", "3650d")),
          "How long messages can be edited; 0s, as when nobody chose: always.");
  static final Setting<Optional<Long>> MAX_FILE_SIZE =
      SECTION.add(
          "files.max-size",
          "",
          optional(size("1", "1024GiB")),
          "Largest file that people can send; 100MiB when nobody chose.");

  static final Setting<Optional<Long>> FILE_QUOTA =
      SECTION.add(
          "files.quota",
          "",
          optional(size("0", MAX_QUOTA)),
          "How much room the files of everybody may take together; 0, as when nobody chose: as much"
              + " as there is.");
  static final Setting<Optional<Long>> FILE_QUOTA_PER_PERSON =
      SECTION.add(
          "files.quota-per-person",
          "",
          optional(size("0", MAX_QUOTA)),
          "How much room the files that one person sent may take; 0, as when nobody chose: any.");

  static final Setting<Optional<Integer>> RETENTION_DAYS =
      SECTION.add(
          "team.retention-days",
          "",
          optional(integer(0, 36_500)),
          "For how many days messages are kept; 0, as when nobody chose: for good. A room may have"
              + " a rule of its own.");
  static final Setting<Optional<RoomOverridePolicy>> ROOM_RETENTION =
      SECTION.add(
          "team.room-retention",
          "",
          optional(oneOf(RoomOverridePolicy.class)),
          "Who may give a room a rule of its own: administrators only, or its owner too.");

  static final Setting<Optional<List<String>>> EMAIL_DOMAINS =
      SECTION.add(
          "team.email-domains",
          "",
          optional(emailDomains()),
          "Where anybody may register: whose e-mail addresses they have to prove, by a link that is"
              + " sent there; *, as when nobody chose: none. It needs mail.host.");

  private TeamSettings() {}

  private static SettingType<List<String>> emailDomains() {
    return new SettingType<>(
        "* or a list such as example.com",
        text ->
            text.strip().equals("*")
                ? List.of()
                : Arrays.stream(text.split(","))
                    .map(
                        one ->
                            TeamConfig.parseEmailDomain(one)
                                .orElseThrow(IllegalArgumentException::new))
                    .distinct()
                    .toList());
  }

  static TeamOverrides read(SettingValues v) {
    return new TeamOverrides(
        v.get(NAME),
        v.get(REGISTRATION),
        v.get(INVITES),
        v.get(EMOJI),
        v.get(EDIT_WINDOW),
        v.get(MAX_FILE_SIZE),
        v.get(RETENTION_DAYS),
        v.get(ROOM_RETENTION),
        v.get(EMAIL_DOMAINS),
        v.get(FILE_QUOTA),
        v.get(FILE_QUOTA_PER_PERSON));
  }
}
