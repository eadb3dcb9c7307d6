package io.kodama.feature.importexport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.InputMutator;
import io.kodama.core.store.Actor;
import io.kodama.core.store.ProfileDetails;
import io.kodama.core.store.ProfileField;
import io.kodama.core.store.RoomStore.Member;
import io.kodama.feature.importexport.exports.ExportScope;
import io.kodama.feature.importexport.exports.ExportStore;
import io.kodama.feature.importexport.exports.OutputFormat;
import io.kodama.feature.importexport.imports.ImportReport;
import io.kodama.feature.importexport.imports.ImportReport.Kind;
import io.kodama.feature.importexport.imports.ImportReport.Result;
import io.kodama.feature.importexport.imports.JsonRecords;
import io.kodama.feature.importexport.imports.TestZips;
import io.kodama.feature.importexport.imports.UserMapping;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.runtime.StartupException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that an import detects the file format, and counts and lists everything it skips. */
@Tag("system")
class ImportReportIT {

  private static final String LOG = "{\"level\":\"info\",\"type\":\"user\",\"msg\":\"hello\"}";

  /** An export as written by release 2, without mentions, settings or profiles. */
  private static final String OLD_KODAMA =
      """
      {"type":"kodama","kodama":{"version":1}}
      {"type":"room","room":{"id":"5","room_type":"group","name":"old","archived":false,"members":[{"id":"1","role":"owner"},{"id":"2","role":"admin"}]}}
      {"type":"message","message":{"room":"5","seq":1,"author":"1","time":1777600000000,"message_type":"text","text":"@mei","thread":null,"in_room":false,"quote":null,"edited":0,"pinned":true,"reactions":[{"reaction":"yatta","users":["2"]}],"files":[{"name":"log.jsonl","path":"data/9/log.jsonl"}]}}
      {"type":"person","person":{"id":"1","username":"jo","name":"Jo","email":null,"active":true}}
      {"type":"person","person":{"id":"2","username":"mei","name":"Mei","email":null,"active":true}}
      """;

  private static final String MATTERMOST =
      """
      {"type":"version","version":1}
      {"type":"channel","channel":{"team":"a","name":"ops","display_name":"Ops","type":"O","header":"On call: Mika"}}
      {"type":"user","user":{"username":"ext","email":"ext@vendor.example","roles":"system_guest","teams":[{"name":"a","channels":[{"name":"ops"}]}]}}
      {"type":"user","user":{"username":"mika","email":"no address","roles":"system_user system_admin","teams":[{"name":"a","channels":[{"name":"ops"}]}]}}
      {"type":"post","post":{"team":"a","channel":"ops","user":"mika","message":"@ext disk full","create_at":1777600000000,"props":{"from_webhook":"true","override_username":"Grafana"},"attachments":[{"path":"data/9/log.jsonl"}]}}
      """;

  @TempDir private Path folder;
  private TestTeam team;

  @BeforeEach
  void createTeam() throws Exception {
    team = new TestTeam(folder);
  }

  @AfterEach
  void closeTeam() {
    team.close();
  }

  private RoomId room(String name) {
    return new ExportStore(team.stores.database()).findRoomsByNameOrId(name).getFirst();
  }

  private Path file(String text) throws Exception {
    return Files.writeString(Files.createTempFile(folder, "export", ".jsonl"), text);
  }

  @Test
  void shouldFindTheManifestBehindAttachedFiles() throws Exception {
    team.importFrom(
        TestZips.write(
            folder,
            "data/9/log.jsonl",
            LOG,
            "data/8/kodama.jsonl",
            "{\"type\":\"kodama\"}",
            "data/7/users.json",
            "[]",
            "kodama.jsonl",
            OLD_KODAMA));
    team.importFrom(
        TestZips.write(
            folder, "x/data/9/log.jsonl", LOG, "x/a.jsonl", "{}", "x/export.jsonl", MATTERMOST));

    Message old = team.messages(room("old")).getFirst();
    assertThat(old.files()).hasSize(1);
    assertThat(old.mentions()).containsExactly(new Mention(0, 4, team.account("mei").userId()));
    assertThat(old.revision().reactions().getFirst().reaction()).isEqualTo("yatta");
    assertThat(team.messages(room("Ops")).getFirst().files()).hasSize(1);
  }

  @Test
  void shouldFailWhenFormatIsUnknownOrRecordIsTooLarge() throws Exception {
    List<String> empty = team.snapshot();
    String huge = "{\"type\":\"user\",\"user\":\"" + "x".repeat(JsonRecords.MAX_LENGTH) + "\"}";
    for (Path file :
        List.of(
            file(""),
            file(LOG),
            file("{\"type\":\"version\",\"version\":1}"),
            file(MATTERMOST.substring(0, MATTERMOST.length() - 9)),
            file(OLD_KODAMA.replace("\"version\":1", "\"version\":2")),
            TestZips.write(folder, "data/9/kodama.jsonl", OLD_KODAMA),
            TestZips.write(folder, "a.jsonl", MATTERMOST, "b.jsonl", MATTERMOST),
            TestZips.write(folder, "users.json", "[]"),
            TestZips.write(folder, "import.jsonl", MATTERMOST + huge),
            TestZips.write(folder, "import.jsonl", MATTERMOST + "\n".repeat(60) + huge))) {
      assertThatThrownBy(() -> team.importFrom(file))
          .isInstanceOf(StartupException.class)
          .hasMessageNotContaining("Run the import again");
    }
    assertThat(team.snapshot()).isEqualTo(empty);
  }

  @Test
  void shouldKeepGuestsAndKeepWebhooksApartFromUsers() throws Exception {
    Path export =
        Files.writeString(folder.resolve("utf16.jsonl"), MATTERMOST, StandardCharsets.UTF_16);
    Path people = folder.resolve("people.csv");
    ImportReport dryRun = team.importFrom(export, people, true);
    ImportReport report = team.importFrom(export, people, false);

    assertThat(people)
        .content()
        .contains("similar accounts,guest,account\r\n", "ext@vendor.example,,guest,\r\n");
    assertThat(report.details())
        .isEqualTo(dryRun.details())
        .containsExactlyInAnyOrder(
            "the administrator role of mika is not imported",
            "user mika has an invalid email address",
            "#Ops: log.jsonl is not in the export");
    assertThat(team.stores.rooms().find(room("Ops")).orElseThrow().topic())
        .isEqualTo("On call: Mika");
    assertThat(team.account("ext").active()).isTrue();
    assertThat(team.account("ext").access().guest()).isTrue();
    assertThat(team.account("mika").admin()).isFalse();
    Message alert = team.messages(room("Ops")).getFirst();
    assertThat(alert.userId()).isEqualTo(team.account("Grafana").userId());
    assertThat(alert.mentions()).containsExactly(new Mention(0, 4, team.account("ext").userId()));
    assertThat(team.stores.profiles().getProfile(alert.userId()).bot()).isTrue();
    assertThat(team.stores.rooms().listMembers(room("Ops"), null, 10).items())
        .extracting(Member::username, Member::role)
        .containsExactly(Tuple.tuple("ext", Role.MEMBER), Tuple.tuple("mika", Role.OWNER));
    assertThat(team.importFrom(export).isComplete()).as("a rerun with nothing new").isTrue();
  }

  @Test
  void shouldKeepTheGuestsOfAUserList() throws Exception {
    String list =
        "displayName,mail,userType\nExt,ext@vendor.example,Guest\nLou,lou@team.example,Member\n";

    assertThat(team.importFrom(file(list)).total(ImportReport.Kind.GUESTS)).isEqualTo(1);
    assertThat(team.account("ext").active()).isTrue();
    assertThat(team.account("ext").access().guest()).isTrue();
    assertThat(team.account("lou").access().guest()).isFalse();
  }

  @Test
  void shouldSkipFormerUsersAndNameUnknownStatusesOfAUserList() throws Exception {
    String list =
        "氏名,メールアドレス,ステータス\n森,a@team.example,在職\n林,b@team.example,退職済み\n原,c@team.example,休職中\n";

    ImportReport report = team.importFrom(file(list));

    assertThat(report.count(ImportReport.Kind.PEOPLE, ImportReport.Result.IMPORTED)).isEqualTo(1);
    assertThat(report.details())
        .anyMatch(line -> line.contains("line 3") && line.contains("is deactivated"))
        .anyMatch(line -> line.contains("line 4 (ステータス: 休職中)"));
  }

  @Test
  void shouldFillOnlyEmptyProfileFieldsFromAUserList() throws Exception {
    team.importFrom(file("Name,Email,Job Title\nLou,lou@team.example,Buyer\n"));
    team.importFrom(file("Name,Email,Job Title,Phone\nLou,lou@team.example,Intern,555\n"));

    assertThat(team.stores.profiles().getProfile(team.account("lou").userId()).details())
        .isEqualTo(
            ProfileDetails.EMPTY.edit(
                Map.of(ProfileField.JOB_TITLE, "Buyer", ProfileField.PHONE, "555")));
  }

  @Test
  void shouldImportAMessageDatedInTheFuture() throws Exception {
    Instant future = Instant.parse("2999-01-01T00:00:00Z");

    team.importFrom(file(MATTERMOST.replace("1777600000000", "" + future.toEpochMilli())));

    assertThat(team.messages(room("Ops")).getFirst().timestamp()).isEqualTo(future);
    Sql departures = Sql.parse("SELECT FROM room_members WHERE left_at >= :time");
    assertThat(
            team.stores.database().query(departures).set("time", future.minusSeconds(1)).exists())
        .isFalse();
  }

  @Test
  void shouldCountReactionsAndPinsThatDoNotFit() throws Exception {
    String post =
        "{\"type\":\"post\",\"post\":{\"team\":\"a\",\"channel\":\"ops\",\"user\":\"mika\",\"message\":\"m\",\"is_pinned\":true,\"create_at\":%d,\"reactions\":[%s]}}\n";
    String reactions =
        IntStream.range(0, 21)
            .mapToObj(i -> "{\"user\":\"mika\",\"emoji_name\":\"own%d\"},".formatted(i))
            .collect(
                Collectors.joining(
                    "",
                    "",
                    "{\"user\":\"nobody\",\"emoji_name\":\"+1\"},{\"user\":\"mika\",\"emoji_name\":\"a"
                        + " b\"}"));
    String posts =
        IntStream.rangeClosed(1, 101)
            .mapToObj(i -> post.formatted(i, i == 1 ? reactions : ""))
            .collect(Collectors.joining("", "", post.formatted(Long.MAX_VALUE, "")));

    ImportReport report = team.importFrom(file(MATTERMOST + posts));

    assertThat(report.count(Kind.REACTIONS, Result.IMPORTED)).isEqualTo(20);
    assertThat(report.count(Kind.REACTIONS, Result.LEFT_OUT)).isEqualTo(3);
    assertThat(report.count(Kind.PINNED, Result.IMPORTED)).isEqualTo(100);
    assertThat(report.count(Kind.PINNED, Result.LEFT_OUT)).isEqualTo(1);
    assertThat(report.count(Kind.MESSAGES, Result.LEFT_OUT)).isEqualTo(1);
    assertThat(team.stores.changes().listPinned(room("Ops"))).hasSize(100);
  }

  @Test
  void shouldNameFilesByTheirRoomAndWithoutTheDownloadToken() throws Exception {
    Path zip =
        TestZips.write(
            folder,
            "users.json",
            "[{\"id\":\"U1\",\"name\":\"yuzu\"}]",
            "channels.json",
            "[{\"id\":\"C1\",\"name\":\"plans\",\"members\":[\"U1\"]}]",
            "plans/2026-05-01.json",
            """
            [{"type":"message","user":"U1","ts":"1777600000.000100","text":"a","files":[
              {"id":"F1","name":"a.js","url_private":"https://files.slack.example/a.js?t=xoxe-secret"}]}]\
            """);

    assertThat(team.importFrom(zip, null, true).details())
        .containsExactly(
            "#plans: a.js (https://files.slack.example/a.js) is not in the export; download it with"
                + " --files-from");
  }

  @Test
  void shouldImportOrRejectMutatedRecordsWithoutCrashing() throws Exception {
    String own;
    try (TestTeam from = new TestTeam(folder)) {
      new RandomTeamGenerator(from, new Random(0)).generate();
      Path zip = from.export(OutputFormat.KODAMA, ExportScope.SERVER);
      own = Objects.requireNonNull(TestZips.read(zip).get("kodama.jsonl"));
    }
    for (int seed = 0; seed < (System.getProperty("long") == null ? 4 : 60); seed++) {
      Random random = new Random(seed);
      ByteArrayOutputStream mutated = new ByteArrayOutputStream();
      // Use new IDs so that the records of earlier seeds do not hide those of this seed.
      String export =
          seed % 2 == 0
              ? own.replaceAll("\"(\\d{7})\"", "\"$1-" + seed + "\"")
              : MATTERMOST.replaceAll("ops|mika", "$0" + seed).repeat(40);
      List<String> lines = export.lines().toList();
      mutated.writeBytes((lines.getFirst() + "\n").getBytes(StandardCharsets.UTF_8));
      for (String line : lines) {
        mutated.writeBytes(InputMutator.mutateJson(random, line));
        mutated.write('\n');
      }
      String name = seed % 2 == 0 ? "kodama.jsonl" : "import.jsonl";
      Path zip = TestZips.write(folder, name, mutated.toString(StandardCharsets.UTF_8));

      assertThat(importWithNewAccounts(zip).total(Kind.MESSAGES)).as("seed " + seed).isPositive();
    }
  }

  /** Confirms a new account for every user, including those who resemble an existing account. */
  private ImportReport importWithNewAccounts(Path file) throws StartupException {
    Map<String, String> accounts =
        team.importFrom(file, null, true).users().stream()
            .collect(Collectors.toMap(match -> match.user().id(), _ -> UserMapping.NEW_ACCOUNT));
    return team.importWith(file, new UserMapping(accounts, Actor.OPERATOR), false);
  }
}
