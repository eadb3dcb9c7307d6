package io.kodama.feature.importexport;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.Range;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.feature.compliance.HeldDataStore;
import io.kodama.feature.compliance.LegalHoldStore;
import io.kodama.feature.groups.GroupStore;
import io.kodama.feature.importexport.exports.ExportScope;
import io.kodama.feature.importexport.exports.ExportStore;
import io.kodama.feature.importexport.exports.OutputFormat;
import io.kodama.model.Button;
import io.kodama.model.Draft;
import io.kodama.model.ImportedState;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageExtras.Call;
import io.kodama.model.MessageExtras.Forwarded;
import io.kodama.model.MessageExtras.Link;
import io.kodama.model.MessageProperties;
import io.kodama.model.MessageRequest;
import io.kodama.model.MessageRequest.Assignee;
import io.kodama.model.MessageRequest.Kind;
import io.kodama.model.MessageRequest.Status;
import io.kodama.model.Placement;
import io.kodama.model.Poll;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.SendOptions;
import io.kodama.model.UserId;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows messages that use every property through the store, an export and a legal hold. */
class MessagePropertiesIT {

  /** Computed from a file's content, or transient. */
  private static final String[] NOT_SET = {
    MessageProperties.PER_READER, ".*files.(shape|durationMs|previews)", "extras.stream.Open"
  };

  /** Assigned again by the importing server, like all IDs. */
  private static final String[] REASSIGNED = {".*Ids?", ".*rev", ".*editor", ".*requester"};

  private static final String URL = "https://docs.example/plan";

  @TempDir private Path folder;
  private TestTeam team;
  private UserId ann;
  private RoomId room;

  @Test
  void shouldStoreExportImportAndHoldEveryProperty() throws Exception {
    try (TestTeam from = new TestTeam(folder);
        TestTeam to = new TestTeam(folder)) {
      team = from;
      sendEveryProperty();
      List<Message> sent = read(from);
      Map<String, List<Object>> stored = MessageProperties.values(sent);
      assertThat(MessageProperties.types().keySet())
          .as("properties that sendEveryProperty does not set, or that the store loses")
          .allMatch(path -> stored.containsKey(path) || MessageProperties.matches(path, NOT_SET));

      to.importFrom(from.export(OutputFormat.KODAMA, ExportScope.SERVER));
      Map<String, List<Object>> imported = MessageProperties.values(read(to));
      stored.remove("extras.links.imageUrl"); // OmittedData lists it
      stored.forEach(
          (path, values) -> {
            var copy =
                assertThat(imported.get(path))
                    .as("%s after KodamaExtrasWriter and KodamaExtrasParser", path)
                    .hasSameSizeAs(values);
            if (!MessageProperties.matches(path, REASSIGNED)) {
              copy.isEqualTo(values);
            }
          });

      assertThat(List.of("extras.note.editor", "extras.request.requester"))
          .map(imported::get)
          .containsOnly(List.of(to.account("ben").userId()));

      assertThat(deleteUnderHold())
          .as("the snapshots of a legal hold")
          .containsExactlyElementsOf(sent);
    }
  }

  private void sendEveryProperty() {
    ann = team.user("ann", "", false);
    UserId ben = team.user("ben", "", false);
    room = team.room(RoomType.CHANNEL, "plans", List.of(ann, ben));
    new GroupStore(team.stores.database())
        .change(
            Actor.OPERATOR,
            team.now(),
            writer -> writer.createLocal(TestTeam.id(), "sales", "Sales"));
    Message root = team.send(room, ann, "text", "draft", team.file(room, ann, "a.txt", "a"));
    String text = "@ben @sales " + URL;
    team.change(
        root,
        ann,
        new Change.BotUpdate(
            text,
            List.of(new Button("go", "Go", Button.Style.PRIMARY)),
            "{\"blocks\":[{\"value\":\"7\"}]}",
            "[{\"type\":\"divider\"}]"));
    team.change(
        root,
        ann,
        new Change.SetLinks(text, List.of(new Link(URL, "Plan", "Steps", "Docs", "/image"))));
    team.change(root, ben, new Change.React("ok", true));
    team.change(root, ben, new Change.Pin(true));
    Message poll =
        reply(new SendOptions(Poll.of(List.of("Yes", "No"), true, false), true, null).toExtras());
    team.change(poll, ben, new Change.Vote(Set.of(1)));
    team.change(poll, ben, new Change.Confirm(true));
    team.change(poll, ann, new Change.ClosePoll());
    reply(MessageExtras.NONE.withPoll(Poll.of(List.of("A", "B"), false, true)).withLinksRemoved());
    reply(MessageExtras.NONE.withData("{\"total_Cents\":4200}"));
    reply(MessageExtras.NONE.withForwarded(Forwarded.of(root, true)));
    reply(MessageExtras.NONE.withCall(new Call(7, List.of(ann), true)));
    Message note = reply(MessageExtras.NONE.withNote(MessageExtras.Note.NEW));
    team.change(note, ben, new Change.Edit("# Minutes", 0L));
    List<Assignee> assignees = List.of(new Assignee(ben));
    Message approval =
        reply(
            MessageExtras.NONE.withRequest(
                new MessageRequest(
                    Kind.APPROVAL, null, assignees, true, LocalDate.of(2027, 1, 31), null)));
    team.change(approval, ben, new Change.RespondToRequest(Status.DECLINED, "Reply"));
    team.change(
        reply(MessageExtras.NONE),
        ben,
        new Change.SetRequest(
            new MessageRequest(Kind.TASK, null, assignees, false, null, team.now())));
    team.change(
        reply(SendOptions.STREAMING.toExtras()),
        ann,
        new Change.FinishStream("Half an", List.of(), null, null, true));
  }

  private Message reply(MessageExtras extras) {
    return team.send(
        new Draft(
            room,
            ann,
            UUID.randomUUID(),
            "text",
            "Reply",
            team.now(),
            null,
            new Placement(1L, 1L, true, true),
            List.of(),
            List.of(),
            extras,
            ImportedState.UNCHANGED,
            false));
  }

  private static List<Message> read(TestTeam team) {
    ChatDatabase database = team.stores.database();
    RoomId room = new ExportStore(database).findRoomsByNameOrId("plans").getFirst();
    return database.messages().read(List.of(new Range(room, 0, 100)), MessageFields.ALL);
  }

  private List<Message> deleteUnderHold() {
    ChatDatabase database = team.stores.database();
    var hold =
        new LegalHoldStore(database).create(room, "case", Actor.OPERATOR, team.now()).orElseThrow();
    team.stores.rooms().delete(room, Actor.OPERATOR, team.now());
    database.purgeDeletedRooms(room);
    return new HeldDataStore(database)
        .listVersions(hold, 0).items().stream().map(version -> version.record().message()).toList();
  }
}
