package io.kodama.core.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Right;
import io.kodama.feature.scim.ScimClient;
import io.kodama.model.RoomId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The content, limits, erasure and expiry of audit log entries. */
class AuditLogIT {

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser admin = api.admin();
  private final ApiUser ann = api.registerUser();
  private final ApiUser ben = api.createUser();
  private final RoomId room = api.createGroup(ann);
  private final String path = "/rooms/" + room;

  /** Returns the matching entries, oldest first. */
  private List<JsonNode> entries(String filter) {
    return admin
        .get("/admin/audit?limit=200&" + filter)
        .json()
        .get("entries")
        .valueStream()
        .toList()
        .reversed();
  }

  private List<String> roomHistory() {
    return entries("exclude=room_created&room_id=" + room).stream()
        .map(
            entry ->
                entry.get("action").asText()
                    + entry
                        .path("changes")
                        .valueStream()
                        .map(
                            change ->
                                " %s:%s>%s"
                                    .formatted(
                                        change.get("field").asText(),
                                        change.path("before").asText(),
                                        change.path("after").asText()))
                        .collect(Collectors.joining()))
        .toList();
  }

  private void login(String username, String password) {
    api.client.call(
        null, "POST", "/auth/login", Map.of("username", username, "password", password));
  }

  @Test
  void shouldRecordOldAndNewValuesButNoText() {
    ann.put(path + "/members/" + ben.id(), Map.of("role", "member"));
    ApiFixture.sendMessages(ben, room, 1);
    ApiFixture.sendMessages(ann, room, 1);
    for (int repeat = 0; repeat < 2; repeat++) {
      ann.delete(path + "/messages/1");
      ann.delete(path + "/messages/2");
      ann.put(path + "/members/" + ben.id(), Map.of("role", "admin"));
      ann.patch(path, Map.of("posts_from", "admins"));
      ann.patch(path, Map.of("members_manage", true));
      ann.patch(path, Map.of("topic", "secret"));
      ann.patch(path, Map.of("name", "Payroll"));
    }
    ann.post(path + "/leave");

    assertThat(roomHistory())
        .containsExactly(
            "member_added role:>member",
            "message_deleted author_id:>" + ben.id() + " seq:>1",
            "member_role_changed role:member>admin",
            "room_changed posts_from:members>admins",
            "room_changed members_manage:false>true",
            "room_changed topic:>",
            "room_changed name:group>Payroll",
            "member_removed role:owner>",
            "member_role_changed role:admin>owner");
    assertThat(entries("exclude=room_created&room_id=" + room))
        .allMatch(entry -> entry.get("user_id").asText().equals(ann.id()));
  }

  @Test
  void shouldNameTheRoomThatAGroupOpens() {
    String group =
        "/admin/groups/"
            + admin
                .post("/admin/groups", Map.of("handle", api.newUsername(), "name", "Audit"))
                .text("group_id");
    admin.patch(group, Map.of("room_ids", List.of(room.toString())));
    admin.put(group + "/members/" + admin.id(), "");
    admin.delete(group);

    assertThat(roomHistory())
        .containsExactly(
            "group_changed linked_room_ids:>" + room,
            "group_member_added",
            "group_deleted unlinked_room_ids:>" + room + " member_ids:>" + admin.id());
  }

  @Test
  void shouldNameTheKeyOrAdministratorBehindAUser() {
    String name = "key-" + api.newUsername();
    String key = api.createApiKey(name, Right.values());
    api.client.exchange(
        "PATCH", "/api/v1" + path, Map.of("name", "a"), ValidatingApiClient.onBehalfOf(key, ann));
    api.withTokenFrom(key, ann).patch(path, Map.of("name", "b"));

    api.withTokenFrom(admin.token(), ann).patch(path, Map.of("name", "d"));

    assertThat(entries("action=room_changed&user_id=" + ann.id()))
        .extracting(entry -> entry.path("application").asText() + entry.path("issuer_id").asText())
        .containsExactly(name, name, admin.id());
  }

  @Test
  void shouldRecordSignInWithUserMethodAndAddress() {
    login(ann.username(), ApiFixture.PASSWORD);

    JsonNode entry = entries("action=signed_in&user_id=" + ann.id()).getLast();
    assertThat(List.of("user_id", "operation", "address"))
        .map(field -> entry.get(field).asText())
        .containsExactly(ann.id(), "POST /auth/login", "127.0.0.1");
  }

  @Test
  void shouldCountRepeatsWithoutHidingOtherTargets() {
    for (int i = 0; i < 14; i++) {
      ann.put("/blocks/" + ben.id(), "");
      ann.delete("/blocks/" + ben.id());
    }
    ann.put("/blocks/" + api.createUser().id(), "");

    assertThat(entries("action=user_blocked&user_id=" + ann.id()))
        .extracting(entry -> entry.path("repeats").asInt())
        .containsExactly(0, 0, 0, 0, 0, 0, 0, 0, 0, 4, 0);
  }

  private void write(ApiUser user, int count, IntFunction<AuditEvent> event) {
    new AuditScope(
            "test", AuditDeclaration.of(Action.values()), () -> new Actor(user.userId(), null, ""))
        .call(
            () ->
                api.database.transact(
                    "write entries",
                    connection -> {
                      AuditLogWriter writer = new AuditLogWriter(connection, ApiFixture.now());
                      writer.addAll(IntStream.range(1, count).mapToObj(event).toList());
                      writer.add(event.apply(count));
                      return true;
                    }));
  }

  @Test
  void shouldLimitDistinctEntriesOfMembersOnly() {
    write(ann, 51, i -> Action.ROOM_CHANGED.on(room).with("name", i));
    write(admin, 51, i -> Action.ROOM_CHANGED.on(room).with("name", i));
    write(ben, 1_001, Action.INVITE_ENDED::on);

    assertThat(entries("action=room_changed&room_id=" + room)).hasSize(50 + 51);
    assertThat(entries("user_id=" + ben.id()).getLast().get("repeats").asInt()).isOne();
  }

  @Test
  void shouldEraseCurrentAndFormerNames() {
    String marker = "erased" + ann.id();
    ScimClient scim = new ScimClient(api.client.base(), ApiFixture.CONFIGURED_KEY);
    ann.delete(
        "/invites/"
            + ann.post("/invites/emails", Map.of("emails", List.of(marker + "@old.example")))
                .json()
                .findPath("invite_id")
                .asText());
    String id = scim.create("/Users", "{\"userName\":\"%s-old\"}".formatted(marker));
    login(marker + "-old", "a wrong password");
    scim.send("PUT", "/Users/" + id, "{\"userName\":\"%s-new\"}".formatted(marker));
    login(marker + "-new", "a wrong password");
    login(ann.username(), "a wrong password");
    admin.patch(
        "/admin/users/" + id, Map.of("email", marker + "@old.example", "display_name", marker));
    admin.patch("/admin/users/" + id, Map.of("email", marker + "@new.example"));
    assertThat(entries("exclude=signed_in"))
        .filteredOn(entry -> entry.toString().contains(marker))
        .extracting(entry -> entry.get("action").asText())
        .contains("invite_made", "sign_in_refused", "user_changed");

    admin.delete("/admin/users/" + id);

    assertThat(entries("exclude=signed_in")).noneMatch(entry -> entry.toString().contains(marker));
    assertThat(entries("action=sign_in_refused").getLast().get("target").asText())
        .isEqualTo(ann.username());
  }

  private List<String> expireOldEntries() {
    api.database.write(AuditStore.DELETE_EXPIRED).update();
    return entries("action=member_added&until=1971-01-01T00:00:00Z").stream()
        .map(entry -> entry.get("detail").asText())
        .toList();
  }

  @Test
  void shouldExpireEntriesOnlyWithAPeriodAndWithoutAHold() {
    AuditStore audit = new AuditStore(api.database);
    audit.add(Action.MEMBER_ADDED.on(ann.id()).withDetail("free"), Instant.EPOCH);
    audit.add(Action.MEMBER_ADDED.on(ann.id()).in(room).withDetail("room"), Instant.EPOCH);
    audit.add(Action.MEMBER_ADDED.on(ben.id()).withDetail("user"), Instant.EPOCH);
    String roomHold =
        admin
            .post("/admin/holds", Map.of("reason", "Litigation", "room_id", room.toString()))
            .text("hold_id");
    String userHold =
        admin
            .post("/admin/holds", Map.of("reason", "Litigation", "user_id", ben.id()))
            .text("hold_id");
    assertThat(expireOldEntries()).containsExactly("free", "room", "user");

    assertThat(admin.patch("/admin/settings", Map.of("audit_retention_days", -1)).status())
        .isEqualTo(422);
    admin.patch("/admin/settings", Map.of("audit_retention_days", 365));
    assertThat(expireOldEntries()).containsExactly("room", "user");
    assertThat(entries("action=settings_changed").getLast().get("detail").asText())
        .isEqualTo("audit_retention_days: 0 → 365");

    admin.delete("/admin/holds/" + roomHold);
    admin.delete("/admin/holds/" + userHold);
    assertThat(expireOldEntries()).isEmpty();
  }
}
