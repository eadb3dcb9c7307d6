package io.kodama.feature.importexport;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.core.store.Actor;
import io.kodama.core.user.MeetingUrlTemplate;
import io.kodama.feature.importexport.exports.ExportScope;
import io.kodama.feature.importexport.exports.ExportStore;
import io.kodama.feature.importexport.exports.OutputFormat;
import io.kodama.feature.importexport.imports.ImportReport;
import io.kodama.feature.importexport.imports.TestZips;
import io.kodama.feature.sidebar.Sidebar;
import io.kodama.feature.sidebar.SidebarStore;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the export and import of sidebars, reminders, scheduled messages and email preferences. */
@Tag("system")
class PersonalStateExportIT {

  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir private Path folder;
  private TestTeam from;
  private TestTeam to;
  private UserId ann;

  @BeforeEach
  void createTeams() throws Exception {
    from = new TestTeam(folder);
    to = new TestTeam(folder);
    ann = from.user("ann", "ann@example.com", false);
    UserId ben = from.user("ben", "ben@example.com", false);
    RoomId plans = from.room(RoomType.GROUP, "plans", List.of(ann, ben));
    RoomId direct = createDirect(from, ann, ben);
    from.send(direct, ben, "text", "one");
    from.send(direct, ben, "text", "two");
    sidebars(from)
        .replace(
            ann,
            0,
            new Sidebar(
                List.of(new Sidebar.Section("Private section", List.of(plans), true)),
                List.of(plans, direct)));
    sql(
        from,
        """
        INSERT INTO email_recipients (user_id, enabled, language) VALUES (%2$s, false, 'ja');
        INSERT INTO saved_messages (room_id, user_id, seq, remind_at)
        VALUES (%1$s, %2$s, 2, '2999-06-01'), (%1$s, %2$s, 1, '2020-06-01');
        INSERT INTO scheduled_messages (room_id, user_id, client_id, send_at, due_at, file_ids, body)
        VALUES (%1$s, %2$s, gen_random_uuid(), now(), now(), '{}',
          '{"content":"Private draft","thread_seq":1,"quote_seq":2,"file_ids":["7"],"poll":{"options":["a","b"],"anonymous":true},
            "repeat":{"kind":"last_working_day","time":"09:00","time_zone":"UTC","start_date":"2027-01-31","on_day_off":"previous"},"first_day":"2027-01-29",
            "request":{"kind":"task","assignee_ids":["%2$s"],"due_date":"2027-02-01"}}')
        """
            .formatted(direct, ann));
  }

  @AfterEach
  void closeTeams() {
    from.close();
    to.close();
  }

  @Test
  void shouldImportStateOnceWithoutSendingAnything() throws Exception {
    UserId user = to.user("ann", "ann@example.com", false);
    RoomId direct = createDirect(to, user, to.user("ben", "ben@example.com", false));
    to.send(direct, user, "text", "This shifts the imported sequence numbers.");
    from.stores.settings().setLinkPreviews(true, Actor.OPERATOR, from.now());
    var template = MeetingUrlTemplate.parse("https://meet.example/{id}");
    from.stores.settings().setMeetingUrlTemplate(template, Actor.OPERATOR, from.now());
    Path zip = from.export(OutputFormat.KODAMA, ExportScope.SERVER);
    to.importFrom(zip, null, true);
    assertThat(sidebars(to).find(user).rev()).isZero();

    ImportReport report = to.importFrom(zip);

    assertThat(report.details().toString())
        .contains("reschedule them: 1", "link_previews", "meeting_url_template");
    assertThat(to.stores.settings().linkPreviewsEnabled()).isFalse();
    assertThat(to.stores.settings().findMeetingUrlTemplate()).isEmpty();
    assertThat(TestZips.read(zip).get("omitted.txt")).contains("Scheduled messages");
    assertThat(sidebars(to).find(user).sidebar())
        .isEqualTo(
            new Sidebar(
                List.of(new Sidebar.Section("Private section", List.of(importedPlans()), true)),
                List.of(importedPlans(), direct)));
    assertThat(sql(to, "SELECT (enabled, language) FROM email_recipients"))
        .containsExactly("(f,ja)");
    assertThat(
            sql(
                to,
                "SELECT (seq, to_char(remind_at, 'YYYY'), to_char(reminded_at, 'YYYY')) FROM saved_messages ORDER BY number"))
        .containsExactly("(3,2999,)", "(2,,2020)");
    assertThat(
            sql(
                to,
                "SELECT (state, reason, due_at, body ->> 'client_id' = client_id::text) FROM scheduled_messages"))
        .containsExactly("(failed,imported,,t)");
    assertThat(
            JSON.readTree(sql(to, "SELECT body - 'client_id' FROM scheduled_messages").getFirst()))
        .isEqualTo(
            JSON.readTree(
                """
        {"content":"Private draft","thread_seq":2,"quote_seq":3,"poll":{"options":["a","b"],"anonymous":true},
         "repeat":{"kind":"last_working_day","time":"09:00","time_zone":"UTC","start_date":"2027-01-31","on_day_off":"previous"},"first_day":"2027-01-29",
         "request":{"kind":"task","assignee_ids":["%s"],"due_date":"2027-02-01"}}
        """
                    .formatted(user)));

    sidebars(to).replace(user, 1, Sidebar.EMPTY);
    sql(to, "DELETE FROM saved_messages");
    sql(to, "UPDATE email_recipients SET enabled = true");
    sql(to, "UPDATE scheduled_messages SET state = 'cancelled'");
    to.importFrom(zip);

    assertThat(sidebars(to).find(user).sidebar()).isEqualTo(Sidebar.EMPTY);
    assertThat(sql(to, "SELECT seq FROM saved_messages")).isEmpty();
    assertThat(sql(to, "SELECT enabled::text FROM email_recipients")).containsExactly("true");
    assertThat(sql(to, "SELECT state FROM scheduled_messages")).containsExactly("cancelled");
  }

  @Test
  void shouldOmitStateUnlessTheWholeServerIsExported() throws Exception {
    for (OutputFormat format : OutputFormat.values()) {
      for (Path zip : List.of(from.export(format, ExportScope.ROOMS), from.exportAs(format, ann))) {
        assertThat(TestZips.read(zip).toString())
            .doesNotContain(
                "Private section", "Private draft", "remind_at", "favorite", "email_notifications");
      }
    }
  }

  @Test
  void shouldKeepFavoritesInTheMattermostFormat() throws Exception {
    to.importFrom(from.export(OutputFormat.MATTERMOST, ExportScope.SERVER));

    UserId user = to.account("ann").userId();
    UserId ben = to.account("ben").userId();
    RoomId direct = to.stores.rooms().findDirect(user, ben).orElseThrow().roomId();
    assertThat(sidebars(to).find(user).sidebar().favorites())
        .containsExactly(importedPlans(), direct);
    assertThat(sidebars(to).find(ben).rev()).isZero();
  }

  @Test
  void shouldOmitMattermostSystemRoleOfUserWithoutChannels() throws Exception {
    from.user("newcomer", "", false);

    String manifest =
        TestZips.read(from.export(OutputFormat.MATTERMOST, ExportScope.SERVER)).get("import.jsonl");

    JsonNode user =
        JSON.readTree(
                manifest
                    .lines()
                    .filter(line -> line.contains("newcomer"))
                    .findFirst()
                    .orElseThrow())
            .path("user");
    assertThat(user.has("roles")).isFalse();
    assertThat(user.at("/teams/0/channels")).hasToString("[]");
  }

  @Test
  void shouldSkipDamagedLinesAndImportTheRest() throws Exception {
    List<String> valid =
        TestZips.read(from.export(OutputFormat.KODAMA, ExportScope.SERVER))
            .get("kodama.jsonl")
            .lines()
            .toList();
    List<String> values =
        List.of("null", "-1", "1e99", "[null]", "{}", "\"\\u0000\"", "\"\\ud800\"", "\"\"");
    List<String> lines = new ArrayList<>(valid);
    Random random = new Random(1);
    for (String line : valid.stream().filter(one -> one.contains("\"user\":")).toList()) {
      JsonNode parsed = JSON.readTree(line);
      for (var field : parsed.path(parsed.path("type").asText()).properties()) {
        for (String value : values) {
          String name = "\"" + field.getKey() + "\":";
          lines.add(
              1 + random.nextInt(lines.size()),
              line.replace(name + field.getValue(), name + value));
        }
      }
    }

    ImportReport report = to.importFrom(Files.write(folder.resolve("kodama.jsonl"), lines));

    assertThat(report.details().toString())
        .contains("invalid content", "invalid poll options", "language must be");
    assertThat(sql(to, "SELECT seq FROM saved_messages")).containsExactlyInAnyOrder("1", "2");
    assertThat(sql(to, "SELECT DISTINCT state FROM scheduled_messages")).containsExactly("failed");
  }

  private RoomId importedPlans() {
    return new ExportStore(to.stores.database()).findRoomsByNameOrId("plans").getFirst();
  }

  private static RoomId createDirect(TestTeam team, UserId one, UserId other) {
    RoomId room = new RoomId(TestTeam.id());
    team.stores.rooms().getOrCreateDirect(room, one, other, team.now());
    return room;
  }

  private static SidebarStore sidebars(TestTeam team) {
    return new SidebarStore(team.stores.database());
  }

  /** Returns the first column of each result row. */
  private static List<String> sql(TestTeam team, String text) {
    return team.stores
        .database()
        .autocommit(
            "run a test statement",
            connection -> {
              List<String> values = new ArrayList<>();
              try (var statement = connection.createStatement()) {
                var rows = statement.execute(text) ? statement.getResultSet() : null;
                while (rows != null && rows.next()) {
                  values.add(rows.getString(1));
                }
              }
              return values;
            });
  }
}
