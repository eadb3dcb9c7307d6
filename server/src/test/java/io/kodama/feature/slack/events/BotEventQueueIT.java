package io.kodama.feature.slack.events;

import static io.kodama.feature.slack.events.TestTeam.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.core.store.Actor;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.user.AccountAccess;
import io.kodama.core.user.AccountDeactivation;
import io.kodama.core.user.DeactivationSource;
import io.kodama.core.user.Usernames;
import io.kodama.feature.importexport.imports.AccountDetails;
import io.kodama.feature.importexport.imports.ImportStore;
import io.kodama.feature.importexport.imports.ImportStore.ImportedMember;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.platform.db.Sql;
import java.net.URI;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the events that the server queues with those that triggers queue for 0.5.0. */
class BotEventQueueIT {

  private static final String TRACE =
      """
      CREATE TABLE trace (number bigserial, bot bigint, room bigint, line text);
      CREATE FUNCTION trace() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        INSERT INTO trace (bot, room, line)
        SELECT user_id, room_id, concat_ws(' ', NEW.kind, user_id, room_id, NEW.after_seq, NEW.seq,
          CASE WHEN NEW.kind NOT LIKE '%pinned' AND coalesce(NEW.detail, '') !~ '_(left|deleted) ' THEN NEW.user_id END, NEW.detail)
        FROM bot_subscriptions WHERE subscription_id = NEW.subscription_id;
        RETURN NULL;
      END $$;
      CREATE TRIGGER trace AFTER INSERT ON bot_events FOR EACH ROW EXECUTE FUNCTION trace()""";

  /** Turns the triggers on, and discards what the server writes itself. */
  private static final String ACT_AS_PREVIOUS_RELEASE =
      """
      CREATE OR REPLACE FUNCTION lacks_store_events() RETURNS boolean LANGUAGE sql AS 'SELECT true';
      CREATE FUNCTION discard() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NULL; END $$;
      CREATE TRIGGER discard BEFORE INSERT ON bot_events
        FOR EACH ROW WHEN (pg_trigger_depth() = 0) EXECUTE FUNCTION discard();
      CREATE TRIGGER discard BEFORE INSERT OR DELETE ON bot_subscriptions
        FOR EACH ROW WHEN (pg_trigger_depth() = 0) EXECUTE FUNCTION discard();
      CREATE TRIGGER discard BEFORE DELETE ON agent_threads
        FOR EACH ROW WHEN (pg_trigger_depth() = 0) EXECUTE FUNCTION discard()""";

  private static final List<String> EVENT_TYPES =
      Stream.concat(
              Stream.of("channel_created"),
              Stream.of("rename", "archive", "unarchive", "deleted", "left")
                  .flatMap(change -> Stream.of("channel_" + change, "group_" + change)))
          .toList();

  private final ApiFixture api = new ApiFixture();
  private final ApiUser admin = api.admin();
  private final TestTeam team = new TestTeam(admin);

  @Test
  void shouldQueueEachEventOnceInTheSessionsOfEitherRelease() {
    execute(TRACE);
    List<String> queuedByServer = runScenario();
    execute(ACT_AS_PREVIOUS_RELEASE);

    assertThat(queuedByServer).containsExactlyElementsOf(runScenario());
    assertThat(queuedByServer.stream().map(line -> line.substring(0, line.indexOf(' '))))
        .contains("joined", "left", "renamed", "channel_created", "user_changed", "edited")
        .contains("deleted", "pinned", "unpinned", "reaction_added", "reaction_removed");
  }

  /** Returns the events of each subscription in order, with IDs numbered by first appearance. */
  private List<String> runScenario() {
    ApiUser reader = createBot("read", "users", "rooms");
    ApiUser lister = createBot("write", "rooms");
    changeMessages(reader);
    changeRooms(reader, lister);
    changeUsers();
    changeBot(reader);
    syncGroup(reader);
    importRoom(reader);
    deleteWebhooks();
    ok(admin.delete("/admin/bots/" + lister.id()));
    ok(admin.delete("/admin/bots/" + reader.id()));

    List<String> lines = values("SELECT line FROM trace ORDER BY bot, room, number");
    execute("DELETE FROM trace");
    Map<String, String> numbers = new HashMap<>();
    Pattern id = Pattern.compile("\\d{10,}");
    return lines.stream()
        .map(
            line ->
                id.matcher(line)
                    .replaceAll(
                        match -> numbers.computeIfAbsent(match.group(), _ -> "#" + numbers.size())))
        .toList();
  }

  private ApiUser createBot(String... rights) {
    return team.createBot(
        Map.of(
            "protocol", "slack",
            "rights", List.of(rights),
            "features", Map.of("events", EVENT_TYPES)));
  }

  private void changeMessages(ApiUser bot) {
    ApiUser writer = team.createBot(Map.of());
    RoomId room = api.createGroup(admin, bot, writer);
    String messages = "/rooms/" + room + "/messages/";
    ApiFixture.sendMessages(admin, room, 2);
    ok(
        writer.post(
            "/rooms/" + room + "/streams", Map.of("client_id", UUID.randomUUID().toString())));
    await().until(() -> api.rooms.find(room).orElseThrow().lastSeq() == 3);
    execute(
        "INSERT INTO agent_threads (room_id, thread_seq, user_id) SELECT %s, generate_series(1, 3), %s"
            .formatted(room, bot.id()));
    for (int repeat = 0; repeat < 2; repeat++) {
      ok(admin.put(messages + "1/reactions/ok", Map.of()));
      ok(admin.put(messages + "1/reactions/ok", Map.of()));
      ok(admin.delete(messages + "1/reactions/ok"));
      ok(admin.patch(messages + "1", Map.of("content", "edited")));
      ok(admin.put(messages + "1/pin", Map.of()));
      ok(admin.delete(messages + "1/pin"));
    }
    ok(admin.put(messages + "2/pin", Map.of()));
    ok(admin.delete(messages + "2"));
    ok(writer.delete(messages + "3"));
    assertThat(values("SELECT thread_seq FROM agent_threads WHERE room_id = " + room))
        .containsExactly("1");
  }

  private void changeRooms(ApiUser reader, ApiUser lister) {
    ApiUser user = api.createUser();
    api.createDirectRoom(user, reader);
    for (String room :
        List.of(
            team.createChannel(),
            team.createChannel(reader, lister),
            "/rooms/" + api.createGroup(admin, reader, lister))) {
      team.add(room, user);
      ok(admin.patch(room, Map.of("name", "renamed")));
      ok(user.delete(room + "/members/" + user.id()));
      team.add(room, reader);
      team.remove(room, reader);
      team.add(room, reader);
      ok(admin.patch(room, Map.of("archived", true)));
      ok(admin.patch(room, Map.of("archived", false)));
      ok(admin.delete(room));
    }
    ok(admin.patch(team.createChannel(reader), Map.of("make_private", true)));
  }

  private void changeUsers() {
    ApiUser user = api.createUser();
    String username = api.newUsername();
    for (int repeat = 0; repeat < 2; repeat++) {
      ok(user.patch("/users/me", Map.of("display_name", "Ann")));
      ok(user.patch("/users/me", Map.of("status", Map.of("text", "Away"))));
      ok(user.patch("/users/me", Map.of("job_title", "Chef")));
      api.updateUser(user, "email", username + "@example.com");
      api.updateUser(user, "data", Map.of("plan", "gold"));
    }
    for (int repeat = 0; repeat < 2; repeat++) {
      api.database.transact(
          "rename",
          connection -> {
            Usernames.rename(connection, user.userId(), username, false);
            return true;
          });
      api.users.promoteToAdmin(List.of(username), Actor.OPERATOR, ApiFixture.now());
    }
    api.users.disable(user.userId(), ApiFixture.now());
    api.users.disable(user.userId(), ApiFixture.now());
    deactivateAndReactivate(user);
    api.updateUser(user, "guest", true);
    ok(admin.delete("/admin/users/" + user.id()));
    ok(admin.post("/admin/users", Map.of("users", List.of(Map.of("username", api.newUsername())))));
  }

  private void deactivateAndReactivate(ApiUser user) {
    api.database.transact(
        "deactivate and reactivate",
        connection -> {
          var users = List.of(user.userId());
          Instant now = ApiFixture.now();
          DeactivationSource source = DeactivationSource.LDAP;
          AccountDeactivation.deactivateAll(connection, users, source, Actor.OPERATOR, "sync", now);
          AccountDeactivation.reactivateAll(connection, users, source, Actor.OPERATOR, "sync", now);
          return true;
        });
  }

  private void changeBot(ApiUser bot) {
    String room = team.createChannel(bot);
    team.setRights(bot, "write", "rooms");
    team.add(room, api.createUser());
    team.setRights(bot, "read", "users", "rooms");
    team.add(room, api.createUser());
    deactivateAndReactivate(bot);
    team.add(room, api.createUser());
  }

  private void syncGroup(ApiUser bot) {
    List<String> rooms = List.of(api.createGroup(admin, bot).toString());
    Map<String, Object> group =
        Map.of("handle", api.newUsername(), "name", "Team", "room_ids", rooms);
    String member =
        "/admin/groups/%s/members/%s"
            .formatted(admin.post("/admin/groups", group).text("group_id"), api.createUser().id());
    ok(admin.put(member, ""));
    await().until(() -> values("SELECT room_id FROM group_sync_queue").isEmpty());
    ok(admin.delete(member));
    await().until(() -> values("SELECT room_id FROM group_sync_queue").isEmpty());
  }

  private void importRoom(ApiUser bot) {
    ImportStore imports = new ImportStore(api.database);
    ApiUser user = api.createUser();
    Instant now = ApiFixture.now();
    var details =
        new AccountDetails(
            user.userId(), null, true, AccountAccess.UNRESTRICTED, false, false, now);
    List<RoomId> rooms = new ArrayList<>();
    for (long id : List.of(user.userId().value(), user.userId().value() + 1)) {
      var room = new NewRoom(new RoomId(id), RoomType.CHANNEL, "old", null, List.of(), now, false);
      rooms.add(imports.createRoom("room" + id, room));
    }
    for (int repeat = 0; repeat < 2; repeat++) {
      imports.updateAccountDetails(List.of(details));
      imports.addNewMembers(rooms.getFirst(), List.of(bot.userId()));
      imports.completeRoom(
          rooms.getLast(), List.of(new ImportedMember(bot.userId(), Role.MEMBER, null)), true, now);
    }
  }

  /** Only an account of an early release has a username that its webhook's deletion changes. */
  private void deleteWebhooks() {
    for (boolean withRoom : List.of(false, true)) {
      String room = team.createChannel();
      var webhook = admin.post(room + "/webhooks", Map.of("name", "alerts"));
      String path = URI.create(webhook.text("url")).getPath();
      api.client.exchange("POST", path, Map.of("text", "hi"), Map.of());
      execute(
          """
          SET LOCAL session_replication_role = replica;
          UPDATE users SET username = '%1$s', username_key = '%1$s' WHERE user_id IN (SELECT user_id FROM webhook_writers)"""
              .formatted(api.newUsername()));
      ok(admin.delete(withRoom ? room : room + "/webhooks/" + webhook.text("webhook_id")));
    }
  }

  private List<String> values(String query) {
    return api.database.query(Sql.parse(query)).all(row -> row.getString(1));
  }

  private void execute(String sql) {
    api.database.transact(
        "prepare the test",
        connection -> {
          try (Statement statement = connection.createStatement()) {
            return statement.execute(sql);
          }
        });
  }
}
