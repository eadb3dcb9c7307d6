package io.kodama.feature.importexport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.core.store.Actor;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.feature.importexport.exports.ExportStore;
import io.kodama.feature.importexport.imports.ImportReport;
import io.kodama.feature.importexport.imports.TestZips;
import io.kodama.feature.importexport.imports.UserMapping;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how an import finds the accounts of an export's users. */
class UserMatchingIT {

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

  private UserId joinedByLink(String username, String name) {
    UserId id = new UserId(TestTeam.id());
    team.stores.users().createAll(List.of(new NewUser(id, username, name, "hash", team.now())));
    return id;
  }

  private Path slackExport() throws Exception {
    return TestZips.write(
        folder,
        "users.json",
        """
        [{"id":"U1","name":"hinata","profile":{"real_name":"Hinata Sato","email":"hs@team.example"}}]
        """,
        "groups.json",
        """
        [{"id":"G1","name":"secret","members":["U1"]}]
        """,
        "secret/2020-01-01.json",
        """
        [{"type":"message","user":"U1","ts":"1577880000.0","text":"Mine"},
         {"type":"message","user":"U0GHOST99","ts":"1577880001.0","text":"Boo"},
         {"type":"message","user":"U0GHOST98","ts":"1577880002.0","text":"Boo"},
         {"type":"message","user":"U0LATE","ts":"1577880003.0","text":"Boo"},
         {"type":"message","user":"U0LATE","ts":"1577880004.0","text":"Hi","user_profile":{"name":"lee"}}]
        """);
  }

  private List<String> query(String sql) {
    return team.stores.database().query(Sql.parse(sql)).all(row -> row.getString(1));
  }

  @Test
  void shouldStoreNothingUntilASimilarAccountIsDecided() throws Exception {
    UserId hinata = joinedByLink("hinata", "ひなた");
    UserId admin = team.user("root", "root@team.example", true);
    Path export = slackExport();

    assertThatThrownBy(() -> team.importFrom(export))
        .hasMessageContainingAll("Nothing was imported", "Is Hinata Sato the account hinata?");
    assertThatThrownBy(() -> team.importWith(export, mapping("nobody", admin), false))
        .hasMessageContainingAll("Nothing was imported", "nobody", "does not exist");
    assertThat(query("SELECT username FROM users")).hasSize(2);
    assertThat(query("SELECT external_id FROM imported")).isEmpty();

    team.importWith(export, mapping("hinata", admin), false);
    ImportReport again = team.importWith(export, mapping("root", admin), false);

    assertThat(new ExportStore(team.stores.database()).listRooms(hinata)).hasSize(1);
    assertThat(new ExportStore(team.stores.database()).listRooms(admin)).isEmpty();
    assertThat(again.notes()).singleElement().asString().contains("of an earlier import");
    assertThat(team.account("hinata").email()).as("a file cannot add a way in").isNull();
    assertThat(
            query(
                "SELECT concat_ws(' ', user_id, target, detail) FROM audit_log"
                    + " WHERE action = 'import_user_matched'"))
        .containsExactly("%s %s Hinata Sato (slack:U1), by mapping".formatted(admin, hinata));
  }

  private static UserMapping mapping(String account, UserId by) {
    return new UserMapping(Map.of("slack:U1", account), new Actor(by, null, ""));
  }

  @Test
  void shouldCreateAConfirmedAccountAndDeactivateUnlistedAuthors() throws Exception {
    UserId other = joinedByLink("hinata", "Hinata Mori");

    ImportReport report =
        team.importWith(slackExport(), mapping(UserMapping.NEW_ACCOUNT, other), false);

    assertThat(new ExportStore(team.stores.database()).listRooms(other)).isEmpty();
    assertThat(query("SELECT concat_ws(' ', username, display_name, deactivated) FROM users"))
        .containsExactlyInAnyOrder(
            "hinata Hinata Mori f",
            "hinata-2 Hinata Sato f",
            "lee lee t",
            "unknown Unknown user t",
            "unknown-2 Unknown user 2 t");
    assertThat(report.countWithoutPassword()).isEqualTo(1);
    assertThat(report.toJson()).contains("\"needs_password\":true,\"invitable\":true");
  }

  @Test
  void shouldAskAboutEachSimilarAccountOfAUserList() throws Exception {
    joinedByLink("tt", "田中太郎");
    joinedByLink("jose.garcia", "JG");
    joinedByLink("lh", "Lou");
    joinedByLink("mk", "Someone");
    team.user("ann", "ann@team.example", false);
    team.user("twin1", "twin@team.example", false);
    team.user("twin2", "twin@team.example", false);
    String list =
        """
        Name,Email
        田中　太郎,t1@team.example
        José García,t2@team.example
        Lou Heath,t3@team.example
        Mika K,mk@team.example
        Ann One,ANN@team.example
        Ann,ann@other.example
        Pat,twin@team.example
        Stranger,t4@team.example
        """;

    ImportReport report =
        team.importFrom(Files.writeString(folder.resolve("staff.csv"), list), null, true);

    assertThat(report.questions())
        .containsExactly(
            "Is 田中 太郎 the account tt?",
            "Is José García the account jose.garcia?",
            "Is Lou Heath the account lh?",
            "Is Mika K the account mk?",
            "Is Pat the account twin1 or twin2?");
  }
}
