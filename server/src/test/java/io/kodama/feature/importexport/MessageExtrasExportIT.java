package io.kodama.feature.importexport;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.feature.importexport.exports.ExportScope;
import io.kodama.feature.importexport.exports.ExportStore;
import io.kodama.feature.importexport.exports.OutputFormat;
import io.kodama.feature.importexport.imports.ImportReport;
import io.kodama.feature.importexport.imports.TestZips;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageExtras.Call;
import io.kodama.model.MessageExtras.Confirmations;
import io.kodama.model.MessageExtras.Forwarded;
import io.kodama.model.MessageExtras.Link;
import io.kodama.model.MessageRequest;
import io.kodama.model.MessageRequest.Assignee;
import io.kodama.model.MessageRequest.Kind;
import io.kodama.model.Poll;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the export and import of polls, confirmations, forwards, link previews and calls. */
@Tag("system")
class MessageExtrasExportIT {

  private static final String URL = "https://docs.example/plan";

  @TempDir private Path folder;
  private TestTeam team;
  private UserId ann;
  private RoomId room;

  @BeforeEach
  void createTeam() throws Exception {
    team = new TestTeam(folder);
    ann = team.user("ann", "", false);
    UserId ben = team.user("ben", "", false);
    room = team.room(RoomType.GROUP, "plans", List.of(ann, ben));

    Message lunch = sendPoll(Poll.of(List.of("<b>Soba", "Udon"), true, false));
    team.change(lunch, ben, new Change.Vote(Set.of(0, 1)));
    team.change(lunch, ann, new Change.Vote(Set.of(1)));
    team.change(lunch, ann, new Change.ClosePoll());
    // This user is in no room, so only the vote could put the name into an export of rooms.
    team.change(
        sendPoll(Poll.of(List.of("Yes", "No"), false, true)),
        team.user("unnamed", "", false),
        new Change.Vote(Set.of(0)));
    team.change(
        send("Read this", MessageExtras.NONE.withConfirmations(Confirmations.REQUESTED)),
        ben,
        new Change.Confirm(true));

    // The original's room is imported after the forward's room.
    RoomId news = team.room(RoomType.CHANNEL, "news", List.of(ben, ann));
    Message original =
        team.send(news, ben, "text", "@ann minutes", team.file(news, ben, "a.txt", "file content"));
    send(original.content(), MessageExtras.NONE.withForwarded(Forwarded.of(original, true)));
    send("A comment", MessageExtras.NONE.withForwarded(Forwarded.of(original, false)));

    Link link = new Link(URL, "The plan", "All steps", "Docs", "/preview-image");
    team.change(team.send(room, ann, "text", URL), ann, new Change.SetLinks(URL, List.of(link)));
    team.change(team.send(room, ann, "text", URL), ann, new Change.RemoveLinks());
  }

  @AfterEach
  void closeTeam() {
    team.close();
  }

  private Message sendPoll(Poll poll) {
    return send("Which?", MessageExtras.NONE.withPoll(poll));
  }

  private Message send(String text, MessageExtras extras) {
    return team.send(new DraftBuilder(room, ann, text, team.now()).build().asImported(extras));
  }

  @Test
  void shouldRoundTripWithoutFetchingLinks() throws Exception {
    Path zip = team.export(OutputFormat.KODAMA, ExportScope.SERVER);
    try (TestTeam to = new TestTeam(folder)) {
      to.stores.settings().setLinkPreviews(true, Actor.OPERATOR, to.now());
      ImportReport dryRun = to.importFrom(zip, null, true);
      ImportReport report = to.importFrom(zip);

      assertThat(to.snapshot()).containsExactlyElementsOf(team.snapshot());
      assertThat(report.details()).as("nothing is skipped").isEqualTo(report.notes());
      TestTeam.assertPredicted(dryRun, report);
      assertThat(hasLinkJobs(to)).isFalse();
      to.importFrom(zip);
      assertThat(to.snapshot()).containsExactlyElementsOf(team.snapshot());
    }
  }

  @Test
  void shouldExportAndImportCallParticipants() throws Exception {
    room = team.room(RoomType.GROUP, "calls", List.of(ann));
    send("Missed call", MessageExtras.NONE.withCall(new Call(7, List.of(ann), true)));
    assertThat(TestZips.read(team.export(OutputFormat.HTML, ExportScope.ROOMS)).toString())
        .contains("Call participants");
    try (TestTeam to = new TestTeam(folder)) {
      to.importFrom(team.export(OutputFormat.KODAMA, ExportScope.SERVER));

      RoomId copy = new ExportStore(to.stores.database()).findRoomsByNameOrId("calls").getFirst();
      Message message = to.messages(copy).getFirst();
      assertThat(message.extras().call()).isEqualTo(new Call(7, List.of(message.userId()), true));
    }
  }

  @Test
  void shouldShowTasksApprovalsAndNotes() throws Exception {
    UserId ben = team.account("ben").userId();
    List<Assignee> assignees = List.of(new Assignee(ben));
    LocalDate due = LocalDate.of(2027, 1, 31);
    send(
        "Order tea",
        MessageExtras.NONE.withRequest(
            new MessageRequest(Kind.TASK, null, assignees, false, due, null)));
    team.change(
        send(
            "Buy a kettle?",
            MessageExtras.NONE.withRequest(
                new MessageRequest(Kind.APPROVAL, null, assignees, true, null, null))),
        ben,
        new Change.RespondToRequest(MessageRequest.Status.DECLINED, "Buy a kettle?"));
    team.change(
        send("Agenda", MessageExtras.NONE.withNote(MessageExtras.Note.NEW)),
        ben,
        new Change.Edit("# Minutes\n## *Tea*\ntext", 0L));
    team.send(room, ann, "text", "# Literal");

    for (OutputFormat format : List.of(OutputFormat.HTML, OutputFormat.MATTERMOST)) {
      assertThat(TestZips.read(team.export(format, ExportScope.ROOMS)).toString())
          .contains("Task from 名 a, due 2027-01-31: open", "名 b: open")
          .contains("Approval request from 名 a: declined", "名 b: declined (20")
          .contains("Shared note, last edited by 名 b");
    }
    assertThat(TestZips.read(team.export(OutputFormat.HTML, ExportScope.ROOMS)).toString())
        .contains("<h3>Minutes</h3><h4><em>Tea</em></h4><p>text</p>", "<p># Literal</p>");
  }

  @Test
  void shouldCheckTheAssigneesOfImportedTasksOnlyAfterTheMembersAreStored() throws Exception {
    List<Assignee> assignees = List.of(new Assignee(team.account("ben").userId()));
    send(
        "Order tea",
        MessageExtras.NONE.withRequest(
            new MessageRequest(Kind.TASK, null, assignees, false, null, null)));
    assertThat(hasDueChecks(team)).as("after an imported message").isFalse();

    try (TestTeam to = new TestTeam(folder)) {
      to.importFrom(team.export(OutputFormat.KODAMA, ExportScope.SERVER));

      assertThat(hasDueChecks(to)).as("after an imported room").isTrue();
    }
  }

  private static boolean hasDueChecks(TestTeam target) {
    return target
        .stores
        .database()
        .query(Sql.parse("SELECT FROM request_entries WHERE check_at IS NOT NULL"))
        .exists();
  }

  private static boolean hasLinkJobs(TestTeam target) {
    return target
        .stores
        .database()
        .autocommit(
            "find link preview jobs",
            connection -> {
              try (var statement = connection.createStatement();
                  var rows = statement.executeQuery("SELECT 1 FROM link_preview_jobs")) {
                return rows.next();
              }
            });
  }

  @Test
  void shouldWriteReadableText() throws Exception {
    for (OutputFormat format : List.of(OutputFormat.HTML, OutputFormat.MATTERMOST)) {
      Map<String, String> entries = TestZips.read(team.export(format, ExportScope.ROOMS));
      assertThat(entries.toString())
          .contains("Poll, multiple choice, closed", "Udon: 2 (名 b, 名 a)", "Yes: 1")
          .contains("Confirmed: 1 (名 b)", "Forwarded from 名 b", "The plan", "All steps")
          .doesNotContain("<b>Soba");
      assertThat(entries.values().stream().filter("file content"::equals).count()).isEqualTo(3);
    }
  }

  @Test
  void shouldShowMentionsWithDisplayNamesInHtml() throws Exception {
    team.send(room, ann, "text", "🌲 ask **@ben**");

    assertThat(TestZips.read(team.export(OutputFormat.HTML, ExportScope.ROOMS)).toString())
        .contains("🌲 ask <strong>@名 b</strong>");
  }

  @Test
  void shouldOmitAnonymousVotersAndLinkImages() throws Exception {
    for (OutputFormat format : OutputFormat.values()) {
      assertThat(TestZips.read(team.export(format, ExportScope.ROOMS)).toString())
          .doesNotContain("unnamed", "名 u", "preview-image");
    }
  }

  @Test
  void shouldShowAMemberOnlyTheLastThreeVoters() throws Exception {
    Message poll = sendPoll(Poll.of(List.of("Tea", "Coffee"), false, false));
    for (String name : List.of("cat", "dan", "eve", "fay")) {
      team.change(poll, team.user(name, "", false), new Change.Vote(Set.of(0)));
    }

    assertThat(TestZips.read(team.exportAs(OutputFormat.HTML, ann)).toString())
        .contains("Tea: 4 (名 d, 名 e, 名 f, …)");
  }

  @Test
  void shouldImportTextOfOlderAndInvalidRecords() throws Exception {
    String lines =
        """
        {"type":"kodama","kodama":{"version":1}}
        {"type":"message","message":{"room":"old","seq":1,"author":"1","time":1000,"text":"a"}}
        {"type":"message","message":{"room":"old","seq":2,"author":"1","time":2000,"text":"b","poll":{"options":[]}}}
        {"type":"message","message":{"room":"old","seq":3,"author":"1","time":3000,"text":"c","links":[{"url":"javascript:x"}]}}
        {"type":"message","message":{"room":"old","seq":4,"author":"1","time":4000,"text":"d","call":{"duration_s":-1}}}
        {"type":"message","message":{"room":"old","seq":5,"author":"1","time":5000,"text":"e","request":{"kind":"approval","assignees":[{"user":"1","status":"done"}]}}}
        {"type":"message","message":{"room":"old","seq":6,"author":"1","time":6000,"text":"f","request":{"kind":"task","assignees":[{"user":"unknown"}]}}}
        """;

    ImportReport report = team.importFrom(Files.writeString(folder.resolve("kodama.jsonl"), lines));

    assertThat(report.count(ImportReport.Kind.OTHER, ImportReport.Result.LEFT_OUT)).isEqualTo(5);
    RoomId old = new ExportStore(team.stores.database()).findRoomsByNameOrId("old").getFirst();
    assertThat(team.messages(old)).hasSize(6).allMatch(message -> message.extras().isEmpty());
  }
}
