package io.kodama.feature.importexport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.kodama.core.room.RoomListReader;
import io.kodama.core.room.RoomSummary;
import io.kodama.core.store.Actor;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.feature.groups.Group;
import io.kodama.feature.groups.GroupStore;
import io.kodama.feature.importexport.exports.ExportScope;
import io.kodama.feature.importexport.exports.OutputFormat;
import io.kodama.feature.importexport.imports.ImportReport;
import io.kodama.feature.importexport.imports.TestZips;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the export and import of groups, blocks and bans. */
@Tag("system")
class AccessRuleExportIT {

  private static final String DESCRIBE =
      """
    SELECT concat_ws(' ', username, fact) FROM users JOIN (
      SELECT user_id, 'in ' || handle FROM group_members JOIN user_groups USING (group_id) JOIN group_rooms USING (group_id)
      UNION ALL SELECT user_id, 'indirect' FROM room_members WHERE via_group AND left_at IS NULL
      UNION ALL SELECT user_id, 'granted' FROM group_room_grants
      UNION ALL SELECT blocked_id, 'blocked' FROM user_blocks
      UNION ALL SELECT user_id, concat_ws(' ', 'banned', extract(year FROM until)) FROM room_bans
    ) facts (user_id, fact) USING (user_id)""";

  @TempDir private Path folder;
  private TestTeam team;
  private UserId ann;

  @BeforeEach
  void createTeam() throws Exception {
    team = new TestTeam(folder);
    ann = team.user("ann", "", false);
    UserId ben = team.user("ben", "", false);
    UserId cat = team.user("cat", "", false);
    team.user("troll", "", false);
    team.user("spammer", "", false);
    RoomId room = team.room(RoomType.CHANNEL, "plans", List.of(ann, ben));
    team.change(
        team.send(room, ann, "text", "Hi"),
        ann,
        new Change.BotUpdate(null, List.of(), "{\"metadata\":\"hidden\"}", null));
    new GroupStore(team.stores.database())
        .change(
            Actor.OPERATOR,
            team.now(),
            writer -> {
              Group group = writer.createLocal(TestTeam.id(), "sales", "Sales").orElseThrow();
              return writer.addMembers(
                  writer.replaceRooms(group, List.of(room)), List.of(ben, cat));
            });
    execute(team, "UPDATE room_members SET via_group = true WHERE user_id = " + ben);
    execute(team, "INSERT INTO group_room_grants VALUES (%s, %s)".formatted(room, ben));
    execute(
        team,
        "INSERT INTO user_blocks SELECT %s, user_id, now() FROM users WHERE username = 'troll'"
            .formatted(ann));
    execute(
        team,
        "INSERT INTO room_bans SELECT %s, user_id FROM users WHERE username = 'troll'"
            .formatted(room));
    execute(
        team,
        "INSERT INTO room_bans SELECT %s, user_id, '2099-06-01' FROM users WHERE username = 'spammer'"
            .formatted(room));
  }

  @AfterEach
  void closeTeam() {
    team.close();
  }

  @ParameterizedTest
  @CsvSource({"KODAMA, true,", "KODAMA, true, cat", "KODAMA, false,", "MATTERMOST, false,"})
  void shouldImportGroupMessagesWithEqualRights(OutputFormat format, boolean wasEqual, String name)
      throws Exception {
    RoomId id = new RoomId(TestTeam.id());
    List<UserId> others = List.of(team.account("ben").userId(), team.account("cat").userId());
    team.stores
        .rooms()
        .create(new NewRoom(id, RoomType.GROUP, name, ann, others, team.now(), wasEqual));
    team.send(id, ann, "text", "Lunch?");

    try (TestTeam to = new TestTeam(folder)) {
      to.importFrom(team.export(format, ExportScope.SERVER));

      assertThat(
              new RoomListReader(to.stores.database())
                  .list(to.account("ann").userId(), "cat", null, 10)
                  .items())
          .extracting(RoomSummary::equalRights, RoomSummary::role)
          .containsExactly(tuple(true, Role.MEMBER));
    }
  }

  @Test
  void shouldImportEachRuleOnceAndNeverMergeGroups() throws Exception {
    Path zip = team.export(OutputFormat.KODAMA, ExportScope.SERVER);
    try (TestTeam to = new TestTeam(folder)) {
      new GroupStore(to.stores.database())
          .change(
              Actor.OPERATOR,
              to.now(),
              writer -> writer.createLocal(TestTeam.id(), "sales", "Ours"));
      to.importFrom(zip, null, true);
      assertThat(describe(to)).isEmpty();

      assertThat(to.importFrom(zip).details())
          .containsExactly("The handle sales is taken; the new group is sales-2.");
      assertThat(describe(to))
          .containsExactlyInAnyOrder(
              "ben in sales-2",
              "cat in sales-2",
              "ben indirect",
              "ben granted",
              "troll blocked",
              "troll banned",
              "spammer banned 2099");

      List.of("room_bans", "user_blocks", "group_rooms")
          .forEach(table -> execute(to, "DELETE FROM " + table));
      to.importFrom(zip);
      assertThat(describe(to)).containsExactlyInAnyOrder("ben indirect", "ben granted");
    }
  }

  @Test
  void shouldDiscloseNothingInPartialExports() throws Exception {
    Path rooms = team.export(OutputFormat.KODAMA, ExportScope.ROOMS);
    for (Path zip : List.of(rooms, team.exportAs(OutputFormat.KODAMA, ann))) {
      assertThat(TestZips.read(zip).get("kodama.jsonl"))
          .doesNotContain("sales", "troll", "ban", "block", "hidden");
    }
    assertThat(TestZips.read(rooms).get("omitted.txt"))
        .contains("User groups, blocks, bans, Slack blocks", "Legal holds");
  }

  @Test
  void shouldSkipInvalidRules() throws Exception {
    String lines =
        """
    {"type":"kodama","kodama":{"version":1}}
    {"type":"message","message":{"room":"r","seq":1,"author":"1","time":1000,"text":"a","slack_source":"[]"}}
    {"type":"group","group":{"id":"g","handle":"all"}}
    {"type":"group_room","group_room":{"group":"g","room":"r"}}
    {"type":"block","block":{"user":"1","blocked":"2"}}
    {"type":"ban","ban":{"user":"1","room":"r","until":-1}}
    """;
    ImportReport report = team.importFrom(Files.writeString(folder.resolve("kodama.jsonl"), lines));
    assertThat(report.count(ImportReport.Kind.OTHER, ImportReport.Result.LEFT_OUT)).isEqualTo(5);
  }

  private static void execute(TestTeam team, String sql) {
    team.stores.database().write(Sql.parse(sql)).update();
  }

  private static List<String> describe(TestTeam team) {
    return team.stores.database().query(Sql.parse(DESCRIBE)).all(row -> row.getString(1));
  }
}
