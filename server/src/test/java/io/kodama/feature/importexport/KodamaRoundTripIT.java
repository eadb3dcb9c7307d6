package io.kodama.feature.importexport;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.RoomStore.Member;
import io.kodama.feature.attachments.TestFileTexts;
import io.kodama.feature.importexport.exports.ExportScope;
import io.kodama.feature.importexport.exports.ExportStore;
import io.kodama.feature.importexport.exports.OutputFormat;
import io.kodama.feature.importexport.imports.ImportReport;
import io.kodama.feature.importexport.imports.ImportReport.Result;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.Placement;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.config.TeamOverrides;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests exporting one Kodama server and importing the result into another. */
@Tag("system")
class KodamaRoundTripIT {

  @TempDir private Path folder;

  static LongStream seeds() {
    return LongStream.range(0, System.getProperty("long") == null ? 3 : 25);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldPreserveAllData(long seed) throws Exception {
    try (TestTeam from = new TestTeam(folder);
        TestTeam to = new TestTeam(folder)) {
      new RandomTeamGenerator(from, new Random(seed)).generate();
      Path zip = from.export(OutputFormat.KODAMA, ExportScope.SERVER);
      List<String> empty = to.snapshot();

      ImportReport dryRun = to.importFrom(zip, null, true);
      assertThat(to.snapshot()).isEqualTo(empty);
      ImportReport report = to.importFrom(zip);

      List<String> expected = from.snapshot();
      assertThat(to.snapshot()).containsExactlyElementsOf(expected);
      assertThat(report.details()).as("nothing is skipped").isEqualTo(report.notes());
      TestTeam.assertPredicted(dryRun, report);
      assertThat(to.importFrom(zip).count(ImportReport.Kind.MESSAGES, Result.IMPORTED)).isZero();
      assertThat(to.snapshot()).containsExactlyElementsOf(expected);
    }
  }

  @Test
  void shouldQueueImportedFilesBehindEarlierUploads() throws Exception {
    try (TestTeam from = new TestTeam(folder);
        TestTeam to = new TestTeam(folder)) {
      UserId ann = from.user("ann", "", false);
      RoomId archive = from.room(RoomType.CHANNEL, "archive", List.of(ann));
      from.send(archive, ann, "text", "old", from.file(archive, ann, "imported.txt", "old"));
      UserId bob = to.user("bob", "", false);
      RoomId room = to.room(RoomType.CHANNEL, "news", List.of(bob));
      to.send(room, bob, "text", "new", to.file(room, bob, "uploaded.txt", "new"));

      to.importFrom(from.export(OutputFormat.KODAMA, ExportScope.SERVER));

      assertThat(TestFileTexts.claimNext(to.stores.database())).isEqualTo("uploaded.txt");
      assertThat(TestFileTexts.claimNext(to.stores.database())).isEqualTo("imported.txt");
    }
  }

  @Test
  void shouldKeepQuoteOfMuchOlderDeletedMessage() throws Exception {
    try (TestTeam from = new TestTeam(folder);
        TestTeam to = new TestTeam(folder)) {
      UserId mei = from.user("mei", "", false);
      RoomId room = from.room(RoomType.GROUP, "long", List.of(mei));
      Message first = from.send(room, mei, "text", "first");
      Placement quoting = new Placement(1L, null, false, false);
      from.stores
          .messages()
          .append(
              LongStream.range(0, 1_001)
                  .mapToObj(
                      i ->
                          new DraftBuilder(room, mei, "a", from.now())
                              .clientId(new UUID(0, i))
                              .placement(quoting)
                              .build())
                  .toList());
      from.change(first, mei, new Change.Delete());

      to.importFrom(from.export(OutputFormat.KODAMA, ExportScope.SERVER));

      assertThat(
              to.messages(
                      new ExportStore(to.stores.database()).findRoomsByNameOrId("long").getFirst())
                  .getLast()
                  .placement())
          .isEqualTo(quoting);
    }
  }

  @Test
  void shouldNotChangeAccountsOrSettingsOfServerInUse() throws Exception {
    try (TestTeam from = new TestTeam(folder);
        TestTeam configured = new TestTeam(folder);
        TestTeam used = new TestTeam(folder)) {
      UserId admin = from.user("mei", "mei@team.example", true);
      UserId jo = from.user("jo", "jo@team.example", false);
      RoomId room = from.room(RoomType.GROUP, "plans", List.of(admin, jo));
      from.stores.rooms().putMember(room, jo, Role.ADMIN, from.now());
      from.send(room, admin, "text", "@jo hello");
      from.stores.settings().update(settings("There", Optional.of(7)), Actor.OPERATOR, from.now());
      Path zip = from.export(OutputFormat.KODAMA, ExportScope.SERVER);

      configured
          .stores
          .settings()
          .update(settings("Here", Optional.empty()), Actor.OPERATOR, from.now());
      assertThat(configured.importFrom(zip).notes())
          .contains(
              "Team settings from the export: retention_days: 7",
              "Team settings not applied, because this server already has its own settings: name:"
                  + " There",
              "The new account mei is an administrator, as in the export.");
      assertThat(configured.stores.settings().read()).isEqualTo(settings("Here", Optional.of(7)));

      UserId may = used.user("may", "MEI@team.example", false);
      used.user("jo", "another@team.example", false);
      used.send(used.room(RoomType.GROUP, "ours", List.of(may)), may, "text", "keep me");
      Path people = folder.resolve("people.csv");
      assertThat(used.importFrom(zip, people, true).questions()).hasSize(1);
      Files.writeString(people, Files.readString(people).replace("?", ""));
      assertThat(used.importFrom(zip, people, false).notes())
          .containsExactlyInAnyOrder(
              "Team settings not applied, because this server already has messages: name: There,"
                  + " retention_days: 7",
              "mei is an administrator in the export. The existing account may is not promoted.",
              "The username jo is taken; the new account is jo-2.");
      assertThat(used.account("may").admin()).isFalse();
      assertThat(used.stores.settings().read()).isEqualTo(TeamOverrides.NONE);
      RoomId plans =
          new ExportStore(used.stores.database()).findRoomsByNameOrId("plans").getFirst();
      assertThat(used.messages(plans).getFirst().mentions())
          .containsExactly(new Mention(0, 3, used.account("jo-2").userId()));
      assertThat(used.stores.rooms().listMembers(plans, null, 10).items())
          .extracting(Member::role)
          .containsExactly(Role.OWNER, Role.ADMIN);
    }
  }

  private static TeamOverrides settings(String name, Optional<Integer> retentionDays) {
    return new TeamOverrides(
        Optional.of(name),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        retentionDays,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }
}
