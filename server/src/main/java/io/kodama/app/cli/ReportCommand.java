package io.kodama.app.cli;

import io.kodama.app.Installation;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.Exemption;
import io.kodama.core.protocol.Timestamps;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.store.Actor;
import io.kodama.core.user.UserStore;
import io.kodama.feature.moderation.ReportStore;
import io.kodama.feature.moderation.ReportStore.Report;
import io.kodama.feature.moderation.ReportStore.State;
import io.kodama.model.UserId;
import io.kodama.platform.config.Config;
import io.kodama.platform.db.Slice;
import io.kodama.platform.runtime.StartupException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Works through the moderation queue, whether or not the server is running. */
@Command(
    name = "report",
    description = "List, close and reopen reports of messages.",
    subcommands = {
      ReportCommand.ListReports.class,
      ReportCommand.Close.class,
      ReportCommand.Reopen.class
    })
final class ReportCommand extends CommandGroup {
  private static final int PAGE_SIZE = 500;

  @Command(
      name = "list",
      description = {
        "Print the open reports, newest first.",
        "Columns, separated by tabs: ID, time, room, seq, author, reporter, reason, content."
      },
      sortOptions = false)
  @NotAudited(Exemption.READ_ONLY)
  static final class ListReports extends InstallationCommand {
    @Option(names = "--closed", description = "Print the closed reports instead.")
    private boolean closed;

    @Option(names = "--json", description = "Print each report as a line of JSON, as in the API.")
    private boolean json;

    @Override
    int execute(Installation installation, Config config, PrintWriter out) {
      ReportStore store = new ReportStore(installation.stores().database());
      String cursor = null;
      do {
        Slice<Report> page = store.list(closed ? State.CLOSED : State.OPEN, cursor, PAGE_SIZE);
        for (Report report : page.items()) {
          out.println(
              json
                  ? new String(ApiJson.write(report), StandardCharsets.UTF_8)
                  : toRow(report, installation.stores().users()));
        }
        cursor = page.nextCursor();
      } while (cursor != null);
      return 0;
    }

    /** Replaces control characters, so that user text cannot add rows or control the terminal. */
    private static String toRow(Report report, UserStore users) {
      return Stream.of(
              report.reportId(),
              Timestamps.format(report.createdAt()),
              Objects.requireNonNullElse(report.roomName(), report.roomId().toString()),
              Long.toString(report.seq()),
              username(report.authorId(), users),
              username(report.reporterId(), users),
              report.reason(),
              String.join(" | ", report.texts()))
          .map(cell -> cell.replaceAll("\\p{Cc}", " "))
          .collect(Collectors.joining("\t"));
    }

    private static String username(UserId id, UserStore users) {
      return users
          .find(id)
          .filter(user -> !user.isDeleted())
          .map(UserStore.User::username)
          .orElse("—");
    }
  }

  abstract static class SetState extends InstallationCommand {
    private final State state;

    @Parameters(arity = "1..*", paramLabel = "ID", description = "The IDs of the reports.")
    private List<Long> ids = new ArrayList<>();

    SetState(State state) {
      this.state = state;
    }

    @Override
    int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
      ReportStore store = new ReportStore(installation.stores().database());
      for (long id : ids) {
        if (store.find(id).isEmpty()) {
          throw new StartupException(
              "Nothing was changed: there is no report " + id + ". See kodama report list.");
        }
      }
      for (long id : ids) {
        store.setState(id, state, Actor.OPERATOR, InstantSource.system().instant());
        out.println("Report " + id + " is " + ApiJson.wireName(state) + ".");
      }
      return 0;
    }
  }

  @Command(name = "close", description = "Close reports.", sortOptions = false)
  @Audited(Action.REPORT_CLOSED)
  static final class Close extends SetState {
    Close() {
      super(State.CLOSED);
    }
  }

  @Command(name = "reopen", description = "Reopen closed reports.", sortOptions = false)
  @Audited(Action.REPORT_REOPENED)
  static final class Reopen extends SetState {
    Reopen() {
      super(State.OPEN);
    }
  }
}
