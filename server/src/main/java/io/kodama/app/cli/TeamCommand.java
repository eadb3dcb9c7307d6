package io.kodama.app.cli;

import io.kodama.app.Installation;
import io.kodama.app.SettingsCatalog;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.Exemption;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.rules.BlockedWords;
import io.kodama.core.store.Actor;
import io.kodama.core.user.MeetingUrlTemplate;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.config.TeamOverrides;
import io.kodama.platform.config.TeamSettings;
import io.kodama.platform.mail.MailSettings;
import io.kodama.platform.runtime.StartupException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows and changes the server-wide settings, whether or not the server is running. */
@Command(
    name = "team",
    description = "Manage team settings, such as the team name, registration and quotas.",
    subcommands = {TeamCommand.Show.class, TeamCommand.Set.class})
final class TeamCommand extends CommandGroup {

  /** Maps each name to its key in the configuration file. */
  private static final Map<String, String> KEYS = keys();

  private static final String LINK_PREVIEWS = "link-previews";
  private static final String MEETING_URL_TEMPLATE = "meeting-url-template";
  private static final String WORDS = "blocked-words";
  private static final String WORDS_FILE = "blocked-words-file";

  private static Map<String, String> keys() {
    Map<String, String> keys = new LinkedHashMap<>();
    for (String name : new String[] {"name", "registration", "invites", "emoji", "edit-window"}) {
      keys.put(name, "team." + name);
    }
    keys.put("max-file-size", "files.max-size");
    keys.put("file-quota", "files.quota");
    keys.put("file-quota-per-person", "files.quota-per-person");
    keys.put("retention-days", "team.retention-days");
    keys.put("room-retention", "team.room-retention");
    keys.put("email-domains", "team.email-domains");
    keys.put("offline-storage", "team.offline-storage");
    return keys;
  }

  private static TeamSettingsService settingsService(Installation installation, Config config) {
    return new TeamSettingsService(
        installation.stores().settings(),
        config.team(),
        () -> installation.settings().current().config(),
        InstantSource.system());
  }

  /** Prints one setting per line, for use in scripts. */
  private static int show(Installation installation, TeamConfig current, PrintWriter out) {
    out.println("name=" + current.name());
    out.println("registration=" + lowercaseName(current.registration()));
    out.println("invites=" + lowercaseName(current.invites()));
    out.println("emoji=" + lowercaseName(current.emoji()));
    out.println("edit-window=" + current.editWindow().toSeconds() + "s");
    out.println("max-file-size=" + current.maxFileSize());
    out.println("file-quota=" + current.fileQuota());
    out.println("file-quota-per-person=" + current.fileQuotaPerPerson());
    out.println("retention-days=" + current.retentionDays());
    out.println("room-retention=" + lowercaseName(current.roomRetention()));
    out.println(
        "email-domains="
            + (current.emailDomains().isEmpty() ? "*" : String.join(",", current.emailDomains())));
    out.println("offline-storage=" + current.offlineStorage());
    out.println(LINK_PREVIEWS + "=" + installation.stores().settings().linkPreviewsEnabled());
    Optional<MeetingUrlTemplate> template =
        installation.stores().settings().findMeetingUrlTemplate();
    out.println(MEETING_URL_TEMPLATE + "=" + template.map(MeetingUrlTemplate::text).orElse(""));
    out.println(
        WORDS
            + "="
            + WordList.format(installation.stores().sendingRules().store().findBlockedWords()));
    return 0;
  }

  private static String lowercaseName(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  @Command(
      name = "show",
      description = "Print the current team settings as NAME=VALUE.",
      sortOptions = false)
  @NotAudited(Exemption.READ_ONLY)
  static final class Show extends InstallationCommand {

    @Override
    int execute(Installation installation, Config config, PrintWriter out) {
      return show(installation, settingsService(installation, config).current(), out);
    }
  }

  @Command(
      name = "set",
      description = {
        "Change team settings and print the result.",
        "Changes take effect immediately on running servers."
      },
      sortOptions = false)
  @Audited(Action.SETTINGS_CHANGED)
  static final class Set extends InstallationCommand {

    @Parameters(
        arity = "1..*",
        paramLabel = "NAME=VALUE",
        description = {
          "name=TEXT  registration=open|invite|closed  invites=members|admins",
          "emoji=members|admins  edit-window=1h (0s: unlimited)  max-file-size=100MiB",
          "file-quota=500GiB  file-quota-per-person=5GiB (0: unlimited)",
          "retention-days=365 (0: keep forever)  room-retention=admins|owners",
          "email-domains=example.com,example.org (*: any; requires mail.host)",
          "link-previews=true|false  offline-storage=true|false",
          "meeting-url-template=https://meet.example.com/{id} (empty: none)",
          "blocked-words=WORD,WORD (empty: none)  blocked-words-file=FILE (one per line)"
        })
    private Map<String, String> choices = new LinkedHashMap<>();

    @Override
    int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
      rejectFlags(KEYS.values());
      rejectFlags(List.of("team." + LINK_PREVIEWS));
      List<String> words = parseWords(choices.remove(WORDS), choices.remove(WORDS_FILE));
      String template = choices.remove(MEETING_URL_TEMPLATE);
      Optional<MeetingUrlTemplate> parsedTemplate = parseTemplate(template == null ? "" : template);
      String linkPreviews = choices.remove(LINK_PREVIEWS);
      if (linkPreviews != null && !linkPreviews.matches("true|false")) {
        throw new StartupException("Nothing was changed. link-previews must be true or false.");
      }
      if (linkPreviews != null
          && config
              .get(TeamSettings.LINK_PREVIEWS)
              .equals(Optional.of(!Boolean.parseBoolean(linkPreviews)))) {
        throw new StartupException(
            "Nothing was changed. The server's configuration sets team.link-previews. Change it there.");
      }
      Map<String, String> settings = new LinkedHashMap<>();
      for (Map.Entry<String, String> choice : choices.entrySet()) {
        String key = KEYS.get(choice.getKey());
        if (key == null) {
          throw new StartupException(
              "Unknown setting %s. The settings are: %s, %s, %s, %s, %s."
                  .formatted(
                      choice.getKey(),
                      String.join(", ", KEYS.keySet()),
                      LINK_PREVIEWS,
                      MEETING_URL_TEMPLATE,
                      WORDS,
                      WORDS_FILE));
        }
        requireApplicable(choice.getKey(), key, choice.getValue(), config.team());
        settings.put(key, choice.getValue());
      }
      TeamOverrides requested = SettingsCatalog.sources().flags(settings).loadTeam();
      if (config.get(MailSettings.GROUP).isEmpty()
          && requested.emailDomains().filter(d -> !d.isEmpty()).isPresent()) {
        throw new StartupException(
            "email-domains requires a mail server (mail.host), because addresses are verified by"
                + " email.");
      }
      TeamSettingsService teamSettings = settingsService(installation, config);
      if (config.team().invites().isEmpty()) {
        requested
            .invites()
            .map(teamSettings.permissions()::removalsFor)
            .ifPresent(installation.settings()::updateAsOperator);
      }
      if (template != null) {
        installation
            .stores()
            .settings()
            .setMeetingUrlTemplate(
                parsedTemplate, Actor.OPERATOR, InstantSource.system().instant());
      }

      teamSettings.update(requested, Actor.OPERATOR);
      if (linkPreviews != null) {
        installation
            .stores()
            .settings()
            .setLinkPreviews(
                Boolean.parseBoolean(linkPreviews),
                Actor.OPERATOR,
                InstantSource.system().instant());
      }
      if (words != null) {
        installation
            .stores()
            .sendingRules()
            .store()
            .setBlockedWords(words, Actor.OPERATOR, InstantSource.system().instant());
      }
      return show(installation, teamSettings.current(), out);
    }

    /** Checks that a value is valid, and that the server's configuration does not override it. */
    private static void requireApplicable(
        String name, String key, String value, TeamOverrides configured) throws StartupException {
      TeamOverrides requested;
      try {
        requested = SettingsCatalog.sources().flags(Map.of(key, value)).loadTeam();
      } catch (ConfigException e) {
        throw new StartupException(
            "Nothing was changed. %s is invalid. %s".formatted(name, e.problems().getFirst()), e);
      }
      if (requested.equals(TeamOverrides.NONE)) {
        throw new StartupException("Nothing was changed. %s needs a value.".formatted(name));
      }
      if (!requested.or(configured).equals(configured.or(requested))) {
        throw new StartupException(
            "Nothing was changed. The server's configuration overrides this setting. Change %s there."
                .formatted(key));
      }
    }

    private static Optional<MeetingUrlTemplate> parseTemplate(String text) throws StartupException {
      try {
        return MeetingUrlTemplate.parse(text);
      } catch (IllegalArgumentException e) {
        throw new StartupException(
            "Nothing was changed. %s is invalid. %s"
                .formatted(MEETING_URL_TEMPLATE, e.getMessage()),
            e);
      }
    }

    private static @Nullable List<String> parseWords(@Nullable String text, @Nullable String file)
        throws StartupException {
      if (text != null && file != null) {
        throw new StartupException("Set either %s or %s, not both.".formatted(WORDS, WORDS_FILE));
      }
      try {
        if (file != null) {
          return BlockedWords.validate(WordList.read(Path.of(file)));
        }
        return text == null ? null : BlockedWords.validate(WordList.parse(text));
      } catch (IllegalArgumentException e) {
        throw new StartupException(
            "Nothing was changed. %s is invalid. %s"
                .formatted(file == null ? WORDS : WORDS_FILE, e.getMessage()),
            e);
      }
    }
  }
}
