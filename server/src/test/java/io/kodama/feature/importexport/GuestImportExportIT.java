package io.kodama.feature.importexport;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.ProfileField;
import io.kodama.core.user.AccountAccess;
import io.kodama.core.user.ProfileStore;
import io.kodama.feature.importexport.exports.ExportScope;
import io.kodama.feature.importexport.exports.ExportStore.Account;
import io.kodama.feature.importexport.exports.OutputFormat;
import io.kodama.feature.importexport.imports.ImportReport;
import io.kodama.feature.importexport.imports.ImportReport.Kind;
import io.kodama.feature.importexport.imports.ImportReport.Result;
import io.kodama.feature.importexport.imports.TestZips;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that guests stay guests in imports and exports, and that their exports hide other users.
 */
@Tag("system")
class GuestImportExportIT {

  private static final AccountAccess GUEST = new AccountAccess(true, null);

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

  @Test
  void shouldImportAndCountSlackGuests() throws Exception {
    team.user("staff", "staff@team.example", false);
    String users =
        """
        [{"id":"U1","name":"ivy"},
         {"id":"U2","name":"single","is_restricted":true,"is_ultra_restricted":true},
         {"id":"U3","name":"multi","is_restricted":true,"is_admin":true},
         {"id":"U4","name":"gone","is_restricted":true,"deleted":true},
         {"id":"U5","name":"hired","is_restricted":true,"profile":{"email":"staff@team.example"}}]
        """;

    ImportReport report = team.importFrom(slackExport(users));

    assertThat(List.of("single", "multi", "gone"))
        .map(team::account)
        .allMatch(account -> account.access().equals(GUEST) && !account.admin())
        .map(Account::active)
        .containsExactly(true, true, false);
    assertThat(List.of("ivy", "staff"))
        .map(team::account)
        .noneMatch(account -> account.access().guest());
    assertThat(report.count(Kind.GUESTS, Result.IMPORTED)).isEqualTo(3);
    assertThat(report.count(Kind.GUESTS, Result.THERE_ALREADY)).isEqualTo(1);
    assertThat(report.notes())
        .containsExactly(
            "hired is a guest in the export. The existing account staff stays a full member.");
  }

  private Path slackExport(String users) throws Exception {
    return TestZips.write(
        folder,
        "users.json",
        users,
        "channels.json",
        "[{\"id\":\"C1\",\"name\":\"ops\",\"members\":[\"U1\"]}]");
  }

  @Test
  void shouldAvoidGroupHandlesAsUsernames() throws Exception {
    team.stores
        .database()
        .transact(
            "create groups",
            connection -> {
              try (var statement = connection.createStatement()) {
                return statement.executeUpdate(
                    """
                    INSERT INTO user_groups (group_id, handle, handle_key, name, source)
                    VALUES (1, 'Ops', 'ops', 'Ops', 'local'), (2, 'ops-2', 'ops-2', 'Ops', 'local')
                    """);
              }
            });

    ImportReport report = team.importFrom(slackExport("[{\"id\":\"U1\",\"name\":\"OPS\"}]"));

    assertThat(report.notes())
        .containsExactly("The username OPS is taken; the new account is OPS-3.");
    assertThat(team.account("ops-3").active()).isTrue();
  }

  @Test
  void shouldNotGrantMoreAccessForAnInvalidKodamaRecord() throws Exception {
    String export =
        """
        {"type":"kodama","kodama":{"version":1}}
        {"type":"person","person":{"id":"1","username":"both","active":true,"guest":true,"admin":true}}
        {"type":"person","person":{"id":"2","username":"undated","active":true,"expires_at":"soon"}}
        """;

    ImportReport report = team.importFrom(TestZips.write(folder, "kodama.jsonl", export));

    assertThat(team.account("both").access()).isEqualTo(GUEST);
    assertThat(team.account("both").admin()).isFalse();
    assertThat(team.account("undated").active()).isFalse();
    assertThat(report.details()).singleElement().asString().contains("end date", "undated");
  }

  @Test
  void shouldKeepTheUserManagerRoleOnlyOfMembers() throws Exception {
    String export =
        """
        {"type":"kodama","kodama":{"version":1}}
        {"type":"person","person":{"id":"1","username":"ext","active":true,"guest":true,"user_manager":true}}
        {"type":"person","person":{"id":"2","username":"desk","active":true,"user_manager":true}}
        """;

    team.importFrom(TestZips.write(folder, "kodama.jsonl", export));

    assertThat(
            TestZips.read(team.export(OutputFormat.KODAMA, ExportScope.SERVER)).get("kodama.jsonl"))
        .containsOnlyOnce("user_manager");
    assertThat(team.account("desk").userManager()).isTrue();
  }

  @Test
  void shouldExportOnlyGuestRolesForAMattermostGuest() throws Exception {
    UserId guest = team.user("ext", "", false);
    team.room(RoomType.GROUP, "owned", List.of(guest));
    team.restrict(guest, GUEST);

    assertThat(
            TestZips.read(team.export(OutputFormat.MATTERMOST, ExportScope.SERVER))
                .get("import.jsonl"))
        .contains("\"system_guest\"", "\"team_guest\"", "\"channel_guest\"")
        .doesNotContain("_user", "_admin");
  }

  @Test
  void shouldOmitPhoneNumbersFromAGuestsExport() throws Exception {
    UserId host = team.user("host", "", false);
    UserId guest = team.user("ext", "", false);
    team.restrict(guest, new AccountAccess(true, null));
    team.stores
        .profiles()
        .fillDetails(
            Map.of(host, Map.of(ProfileField.JOB_TITLE, "Buyer", ProfileField.PHONE, "555-0100")));
    team.send(team.room(RoomType.GROUP, "plans", List.of(host, guest)), host, "text", "hello");

    assertThat(exportAsText(OutputFormat.KODAMA, guest))
        .contains("Buyer")
        .doesNotContain("555-0100");
  }

  @Test
  void shouldHideFormerMembersFromAGuestsExport() throws Exception {
    UserId host = team.user("host", "", false);
    UserId guest = team.user("ext", "", false);
    UserId author = team.user("writer", "", false);
    UserId reactor = team.user("quiet-one", "", false);
    UserId mentioned = team.user("named", "", false);
    team.restrict(guest, new AccountAccess(true, Instant.parse("2999-01-01T00:00:00Z")));
    team.stores.profiles().update(author, new ProfileStore.Update(null, "phonetic", null, null));
    ByteBuffer image = ByteBuffer.allocate(4);
    team.stores
        .profiles()
        .setAvatar(author, new ProfileStore.Avatar("a".repeat(32), image, image.duplicate()));
    RoomId room =
        team.room(RoomType.GROUP, "plans", List.of(host, guest, author, reactor, mentioned));
    team.change(
        team.send(room, author, "text", "hello @named"), reactor, new Change.React("👍", true));
    for (UserId user : List.of(author, reactor, mentioned)) {
      team.stores.rooms().removeMember(room, user, team.now());
    }

    for (OutputFormat format : OutputFormat.values()) {
      assertThat(exportAsText(format, host)).as("%s", format).contains("名 w", "名 q");
      assertThat(exportAsText(format, guest))
          .as("%s", format)
          .contains("名 w")
          .doesNotContain("名 q", "quiet-one", "名 n", "phonetic", ".jpg");
    }
    assertThat(exportAsText(OutputFormat.KODAMA, host))
        .contains("名 n", "phonetic", ".jpg", "\"guest\":true")
        .doesNotContain("expires_at");
  }

  private String exportAsText(OutputFormat format, UserId member) throws Exception {
    return TestZips.read(team.exportAs(format, member)).toString();
  }
}
