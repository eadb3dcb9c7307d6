package io.kodama.app.cli;

import io.kodama.app.Installation;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditScope;
import io.kodama.feature.importexport.ImportFile;
import io.kodama.feature.importexport.ImportRunner;
import io.kodama.feature.importexport.imports.ImportFileFetcher;
import io.kodama.feature.importexport.imports.ImportReport;
import io.kodama.feature.importexport.imports.UserMapping;
import io.kodama.feature.importexport.imports.UserMappingFile;
import io.kodama.feature.users.csv.ImportEncoding;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.StartupException;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Imports data from another chat system. */
@Command(
    name = "import",
    description = {
      "Import users, rooms and messages from Kodama, Slack, Mattermost, LINE or a user list.",
      "The format is detected from the content. The server can keep running, and no notifications"
          + " are sent.",
      "Running it again imports only what is new. Exits with 1 if nothing is recognized or a record"
          + " fails."
    },
    sortOptions = false)
@Audited({
  Action.IMPORT_STARTED,
  Action.IMPORT_USER_MATCHED,
  Action.SETTINGS_CHANGED,
  Action.RETENTION_CHANGED,
  Action.USER_CHANGED,
  Action.USER_DEACTIVATED,
  Action.USER_REACTIVATED,
  Action.ADMIN_NAMED,
  Action.USER_MANAGER_GRANTED,
  Action.BOT_ADDED,
  Action.ROOM_CREATED,
  Action.ROOM_CHANGED,
  Action.ROOM_ARCHIVED,
  Action.SLOW_MODE_CHANGED,
  Action.MEMBER_ADDED,
  Action.MEMBER_REMOVED,
  Action.MEMBER_ROLE_CHANGED,
  Action.GROUP_CREATED,
  Action.GROUP_CHANGED,
  Action.GROUP_MEMBER_ADDED,
  Action.USER_BLOCKED,
  Action.USER_BANNED,
  Action.EMOJI_SAVED
})
final class ImportCommand extends InstallationCommand {

  private static final Pattern HOST = Pattern.compile("[A-Za-z0-9.-]++|\\[[0-9A-Fa-f:]++]");

  @Parameters(paramLabel = "FILE", description = "Export file or user list to import.")
  private Path file = Path.of("");

  @Option(
      names = "--dry-run",
      order = 1,
      description = "Report what would be imported without changing anything.")
  private boolean dryRun;

  @Option(
      names = "--map",
      order = 1,
      paramLabel = "people.csv",
      description = {
        "User mapping file. A dry run writes it, and the import reads the target accounts from its"
            + " last column.",
        "Users are also matched by email address. If only a name is similar, the import requires"
            + " this file."
      })
  private @Nullable Path userList;

  @Option(
      names = "--time-zone",
      order = 1,
      paramLabel = "ZONE",
      description = "Time zone for timestamps that have none. Default: ${DEFAULT-VALUE}")
  private ZoneId zone = ZoneId.of("Asia/Tokyo");

  @Option(
      names = "--encoding",
      order = 1,
      paramLabel = "NAME",
      description = {
        "Encoding of a text file without a byte order mark: " + ImportEncoding.NAMES + ".",
        "Japanese Excel saves CSV as cp932. Default: utf_8"
      })
  private @Nullable String encodingName;

  @Option(
      names = "--files-from",
      order = 1,
      paramLabel = "HOST",
      description = {
        "Download the files that the export links to from this host, such as slack.com.",
        "Prompts for an access token, which is not stored."
      })
  private @Nullable String host;

  @Override
  int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
    if (userList != null && !dryRun && !Files.exists(userList)) {
      throw new StartupException(
          "--map: the file %s does not exist. Add --dry-run to write it.".formatted(userList));
    }
    if (host != null && !HOST.matcher(host).matches()) {
      throw new StartupException(
          "--files-from must be a host name such as slack.com, without a scheme, port or path.");
    }
    ImportEncoding encoding =
        encodingName == null
            ? null
            : ImportEncoding.named(encodingName.toLowerCase(Locale.ROOT).replace('-', '_'))
                .orElseThrow(
                    () -> new StartupException("--encoding must be " + ImportEncoding.NAMES + "."));
    ImportFileFetcher fetcher =
        host == null
            ? ImportFileFetcher.NONE
            : new ImportFileFetcher(host, dryRun ? "" : token(host));
    UserMapping mapping = new UserMapping(readMapping(), AuditScope.currentActor());
    if (!dryRun) {
      installation.audit(Action.IMPORT_STARTED.on(""));
    }
    ImportReport report =
        ImportRunner.run(
            installation.stores(),
            installation.ids(),
            installation.clock(),
            config,
            new ImportFile(file, zone, encoding),
            fetcher,
            mapping,
            dryRun,
            this::printToStderr,
            out::println);
    if (!report.details().isEmpty()) {
      out.println();
    }
    if (!report.notes().isEmpty()) {
      report.notes().forEach(out::println);
      out.println();
    }
    report.toTable().forEach(out::println);
    if (dryRun) {
      writeMapping(report);
      printQuestions(report.questions(), out);
      out.println("Nothing was changed.");
    } else if (report.countWithoutPassword() > 0) {
      out.printf(
          """

          Imported users without a password: %,d. Unless they use single sign-on or LDAP, invite them by
          email in the web app, or send each the link that `kodama user reset NAME` prints.
          """,
          report.countWithoutPassword());
    }
    return report.isComplete() ? 0 : 1;
  }

  private Map<String, String> readMapping() throws StartupException {
    try {
      return userList != null && Files.exists(userList) ? UserMappingFile.read(userList) : Map.of();
    } catch (IOException | UncheckedIOException e) {
      throw new StartupException("Nothing was imported. --map: " + e.getMessage(), e);
    }
  }

  private void writeMapping(ImportReport report) throws StartupException {
    try {
      if (userList != null && !Files.exists(userList)) {
        UserMappingFile.write(userList, report.users());
      }
    } catch (IOException e) {
      throw new StartupException("--map: failed to write %s: %s".formatted(userList, e), e);
    }
  }

  private void printQuestions(List<String> questions, PrintWriter out) {
    if (!questions.isEmpty()) {
      out.println();
      questions.forEach(out::println);
      out.println(
          userList == null
              ? "Add --map people.csv to write a file in which you answer these questions."
              : "In %s, replace each ? with a username, or delete it for a new account."
                  .formatted(userList));
    }
  }

  private static String token(String host) throws StartupException {
    // As of Java 25, there is again no console when the input is not interactive.
    Optional<Console> terminal = Optional.ofNullable(System.console()).filter(Console::isTerminal);
    if (terminal.isPresent()) {
      return String.valueOf(terminal.get().readPassword("Token for %s: ", host));
    }
    try {
      String line =
          new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
      return line == null ? "" : line.strip();
    } catch (IOException e) {
      throw new StartupException("Failed to read the token: " + e, e);
    }
  }
}
