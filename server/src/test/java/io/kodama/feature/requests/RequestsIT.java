package io.kodama.feature.requests;

import static io.kodama.feature.requests.RequestRoom.approval;
import static io.kodama.feature.requests.RequestRoom.listed;
import static io.kodama.feature.requests.RequestRoom.respond;
import static io.kodama.feature.requests.RequestRoom.task;
import static io.kodama.feature.requests.RequestRoom.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.feature.compliance.PostgresRetentionStore;
import io.kodama.model.MessageRequest;
import io.kodama.model.Role;
import io.kodama.platform.db.ChangeLogReader;
import io.kodama.platform.version.Release;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class RequestsIT {

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser owner = api.createUser();
  private final ApiUser ann = api.createUser();
  private final ApiUser ben = api.createUser();
  private final ApiUser cy = api.createUser();
  private final RequestRoom room = new RequestRoom(api, api.createGroup(owner, ann, ben, cy));
  private final String roomPath = "/rooms/" + room.id();

  private String status(String path) {
    return room.request(owner, path).path("status").asText();
  }

  private void remove(ApiUser user) {
    assertThat(owner.delete(roomPath + "/members/" + user.id()).status()).isEqualTo(204);
  }

  private ApiUser join(ApiUser user) {
    api.rooms.putMember(room.id(), user.userId(), Role.MEMBER, ApiFixture.now());
    return user;
  }

  @Test
  void shouldListATaskUntilItIsDone() {
    String path = room.sendPlain(owner, "Invoices");
    assertThat(
            ann.put(path + "/request", task(ben, cy)).json().at("/request/requester_id").asText())
        .isEqualTo(ann.id());

    assertThat(listed(ben, "owed")).containsExactly("Invoices");
    assertThat(listed(ann, "awaited")).containsExactly("Invoices");
    assertThat(listed(owner, "awaited")).isEmpty();
    assertThat(ben.get("/users/me/state?include=requests").json().at("/included/requests/owed"))
        .hasSize(1);
    assertThat(respond(ann, path, "done").status()).isEqualTo(403);

    assertThat(respond(ben, path, "done").json().at("/request/status").asText()).isEqualTo("done");
    assertThat(listed(cy, "owed")).isEmpty();
    assertThat(listed(ann, "awaited")).isEmpty();

    respond(ben, path, "open");
    assertThat(listed(cy, "owed")).containsExactly("Invoices");
  }

  @Test
  void shouldListTheSoonestDueDateFirstAndThenTheNewest() {
    room.send(ann, "old", task(ben));
    room.send(ann, "later", with(task(ben), "due_date", "2099-02-01"));
    room.send(ann, "sooner", with(approval(ben), "due_at", "2099-01-15T08:00:00Z"));
    room.send(ann, "new", task(ben));

    assertThat(listed(ben, "owed")).containsExactly("sooner", "later", "new", "old");
  }

  @Test
  void shouldPageTheOpenAndFinishedRequestsOfARoom() {
    room.send(ann, "first", task(ben));
    respond(ben, room.send(ann, "finished", task(ben)), "done");
    room.announce(ann, "announcement");
    room.send(ann, "second", approval(ben));

    TestResponse first = cy.get(roomPath + "/requests?limit=1");
    TestResponse second =
        cy.get(roomPath + "/requests?limit=1&cursor=" + first.text("next_cursor"));
    assertThat(first.fieldValues("messages", "content")).containsExactly("second");
    assertThat(second.fieldValues("messages", "content")).containsExactly("first");
    assertThat(second.json().has("next_cursor")).isFalse();
    assertThat(cy.get(roomPath + "/requests?status=finished").fieldValues("messages", "content"))
        .containsExactly("finished");
  }

  @Test
  void shouldAssignOnlyActiveHumanMembers() {
    String path = room.sendPlain(ann, "Invoices");
    ApiUser deactivated = join(api.createUser());
    api.updateUser(deactivated, "deactivated", true);
    remove(cy);

    for (ApiUser user : List.of(api.createUser(), join(api.createBot("read")), deactivated, cy)) {
      Map<String, Object> message = with(ApiFixture.newMessage("x"), "request", task(ben, user));
      Map<String, Object> scheduled =
          with(
              with(message, "room_id", room.id().toString()),
              "send_at",
              ApiFixture.now().plusSeconds(3_600).toString());
      assertThat(
              List.of(
                  ann.put(path + "/request", task(ben, user)),
                  ann.post(roomPath + "/messages", message),
                  ann.post("/scheduled", scheduled)))
          .allSatisfy(
              reply -> {
                assertThat(reply.status()).isEqualTo(422);
                assertThat(reply.text("detail")).contains("assignee_ids");
              });
    }
    ApiUser guest = join(api.createGuest());
    assertThat(ann.put(path + "/request", task(guest)).status()).isEqualTo(200);
    assertThat(respond(guest, path, "done").status()).isEqualTo(200);
  }

  @Test
  void shouldReturnTheRequestWhenItsAssigneeIsGone() {
    List<Consumer<ApiUser>> departures =
        List.of(
            user -> user.delete(roomPath + "/members/" + user.id()),
            this::remove,
            user -> api.updateUser(user, "deactivated", true),
            user -> api.admin().delete("/admin/users/" + user.id()));
    for (Consumer<ApiUser> departure : departures) {
      ApiUser assignee = join(api.createUser());
      String path = room.send(ann, "Invoices", task(assignee));
      room.followUp();
      assertThat(status(path)).isEqualTo("open");

      departure.accept(assignee);
      room.followUp();

      assertThat(status(path)).isEqualTo("returned");
      assertThat(listed(ann, "awaited")).containsExactly("Invoices");
      ann.put(path + "/request", task(ben));
      assertThat(respond(ben, path, "done").json().at("/request/status").asText())
          .isEqualTo("done");
    }
  }

  @Test
  void shouldReturnARequestWhoseAssigneeLeftAfterTheValidation() {
    String path = room.sendPlain(ann, "Invoices");
    remove(ben);
    var assignees = List.of(new MessageRequest.Assignee(ben.userId()));
    Change late =
        new Change.SetRequest(
            new MessageRequest(MessageRequest.Kind.TASK, null, assignees, false, null, null));

    api.stores()
        .changes()
        .apply(
            List.of(
                new ChangeRequest(
                    room.id(), 1, ann.userId(), late, false, Instant.EPOCH, ApiFixture.now())));

    assertThat(listed(ben, "owed")).isEmpty();
    room.followUp();
    assertThat(status(path)).isEqualTo("returned");
  }

  @Test
  void shouldKeepTheDecisionOfAnErasedApproverAndReplaceTheReturnedOne() {
    String path = room.send(ann, "A laptop", approval(ben, cy));
    respond(ben, path, "approved");
    api.admin().delete("/admin/users/" + ben.id());
    remove(cy);
    room.followUp();
    assertThat(room.request(ann, path).findValuesAsText("status"))
        .containsExactly("returned", "approved", "returned");

    assertThat(ann.put(path + "/request", approval(ben)).code()).isEqualTo("has_responses");
    assertThat(ann.put(path + "/request", approval(ben, owner)).status()).isEqualTo(200);
    respond(owner, path, "approved");
    assertThat(status(path)).isEqualTo("approved");
  }

  @Test
  void shouldHandAReturnedRequestOfAnAbsentRequesterToTheOwner() {
    String open = room.send(ann, "open", task(cy));
    String returnedBefore = room.send(ann, "before", approval(ben));
    ApiUser dee = join(api.createUser());
    room.send(ann, "after", task(dee));
    remove(ben);
    room.followUp();
    api.admin().delete("/admin/users/" + ann.id());
    room.followUp();
    remove(dee);
    room.followUp();

    assertThat(listed(owner, "awaited")).containsExactlyInAnyOrder("before", "after");
    assertThat(respond(cy, open, "done").status()).isEqualTo(200);
    assertThat(cy.delete(returnedBefore + "/request").status()).isEqualTo(403);
    assertThat(owner.delete(returnedBefore + "/request").status()).isEqualTo(204);
    assertThat(listed(owner, "awaited")).containsExactly("after");
  }

  @Test
  void shouldHideRequestsThatTheCallerCannotReadOrAnswer() {
    room.send(ann, "Invoices", task(ben, cy));
    room.announce(ann, "Rules");

    remove(ben);
    remove(ann);
    assertThat(listed(ben, "owed")).isEmpty();
    assertThat(listed(ann, "awaited")).isEmpty();

    owner.patch(roomPath, Map.of("archived", true));
    assertThat(listed(cy, "owed")).isEmpty();
    owner.patch(roomPath, Map.of("archived", false));
    assertThat(listed(cy, "owed")).hasSize(2);
  }

  @Test
  void shouldDeleteTheRowsWithTheRequestTheMessageOrTheRoom() {
    ann.delete(room.send(ann, "removed", task(ben)) + "/request");
    ann.delete(room.send(ann, "deleted", task(ben)));
    ann.delete(room.announce(ann, "deleted"));
    assertThat(room.countRows()).isZero();

    room.send(ann, "kept", task(ben));
    assertThat(room.countRows()).isEqualTo(2);
    owner.delete(roomPath);
    assertThat(room.countRows()).isZero();
  }

  @Test
  void shouldDeleteTheRowsOfExpiredMessages() {
    room.send(ann, "open", task(ben));
    respond(ben, room.send(ann, "finished", task(ben)), "done");
    room.announce(ann, "Rules");

    new PostgresRetentionStore(api.database)
        .expire(room.id(), 1, ApiFixture.now().plus(Duration.ofDays(2)));

    assertThat(room.countRows()).isZero();
  }

  @Test
  void shouldAuditEachDecisionOnceWithTheHashOfItsText() {
    String path = room.send(ann, "ab", approval(ben, cy));
    String response = path + "/request/response";
    ann.patch(path, Map.of("content", "abc"));

    assertThat(ben.put(response, Map.of("status", "approved")).text("detail")).contains("content");
    assertThat(ben.put(response, Map.of("status", "approved", "content", "ab")).code())
        .isEqualTo("changed");
    respond(ben, path, "approved");
    assertThat(respond(ben, path, "approved").status()).isEqualTo(200);
    assertThat(respond(ben, path, "declined").code()).isEqualTo("has_responses");
    assertThat(ann.patch(path, Map.of("content", "abcd")).code()).isEqualTo("has_responses");
    respond(cy, path, "declined");

    String sha256OfAbc = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
    assertThat(
            room.sql(
                    "SELECT concat_ws(' ', action, user_id, changes -> 0 ->> 'after') FROM audit_log"
                        + " WHERE :room_id = ANY (room_ids) AND action LIKE 'request%' ORDER BY number")
                .all(row -> row.getString(1)))
        .containsExactly(
            "request_approved " + ben.id() + " " + sha256OfAbc,
            "request_declined " + cy.id() + " " + sha256OfAbc);
  }

  @Test
  void shouldListAConfirmationRequestUntilTheMembersOfThatTimeHaveConfirmed() {
    join(api.createBot("read"));
    String path = room.announce(ann, "Rules");
    ApiUser newcomer = api.createUser();
    api.rooms.putMember(room.id(), newcomer.userId(), Role.MEMBER, ApiFixture.now().plusSeconds(9));
    assertThat(listed(ben, "owed")).containsExactly("Rules");
    assertThat(listed(newcomer, "owed")).isEmpty();
    assertThat(listed(ann, "owed")).isEmpty();
    assertThat(room.countRows()).isEqualTo(1);

    ben.put(path + "/confirmation", Map.of());
    owner.put(path + "/confirmation", Map.of());
    assertThat(listed(ben, "owed")).isEmpty();
    assertThat(listed(ann, "awaited")).containsExactly("Rules");

    api.updateUser(cy, "deactivated", true);
    assertThat(listed(ann, "awaited")).isEmpty();

    ben.delete(path + "/confirmation");
    assertThat(listed(ben, "owed")).containsExactly("Rules");
  }

  @Test
  void shouldListAnOldConfirmationRequestOnlyAfterAReminder() {
    String path = room.announce(ann, "Rules");
    room.sql(
            "UPDATE request_entries SET since = now() - interval '31 days' WHERE room_id = :room_id")
        .update();
    assertThat(listed(ben, "owed")).isEmpty();
    api.database.write(RequestListStore.EXPIRE_ANNOUNCEMENTS).update();
    assertThat(room.countRows()).isZero();

    assertThat(ann.post(path + "/reminders").text("count")).isEqualTo("3");
    assertThat(listed(ben, "owed")).containsExactly("Rules");
  }

  @Test
  void shouldFindOwnConfirmationRequestsAmongManyOthers() {
    RequestRoom other = new RequestRoom(api, api.createGroup(ann, cy));
    other
        .sql(
            "INSERT INTO request_entries (room_id, seq, assignee_id, user_id, state, since)"
                + " SELECT :room_id, generate_series(1, 101), 0, 1, 'announced', now()")
        .update();
    room.announce(ann, "Rules");

    assertThat(listed(ben, "owed")).containsExactly("Rules");
    ann.delete("/rooms/" + other.id());
  }

  @Test
  void shouldRejectRequestsUntilAllServersAreUpgraded() {
    String path = room.announce(ann, "Rules");
    api.database.versions().setOldest(Release.PREVIOUS);
    try {
      assertThat(
              List.of(
                  ann.post(
                      roomPath + "/messages",
                      with(ApiFixture.newMessage("x"), "request", task(ben))),
                  ann.put(path + "/request", task(ben)),
                  ann.post(path + "/reminders")))
          .allSatisfy(reply -> assertThat(reply.text("reason")).isEqualTo("upgrading"));
      assertThat(listed(ben, "owed")).containsExactly("Rules");
    } finally {
      api.database.versions().setOldest(Release.CURRENT);
    }
  }

  @Test
  void shouldSignalTheUsersWhoseListsChange() {
    ChangeLogReader log = new ChangeLogReader(api.database, List.of("state_requests"));
    String announcement = room.announce(owner, "Rules");
    log.skip();

    String path = room.send(ann, "Invoices", task(ben));
    assertThat(signalled(log)).containsOnly(ann.id(), ben.id());
    ann.put(path + "/request", task(cy));
    assertThat(signalled(log)).containsOnly(ann.id(), ben.id(), cy.id());
    ben.put(path + "/reactions/yes", Map.of());
    room.followUp();
    assertThat(signalled(log)).isEmpty();
    ben.put(announcement + "/confirmation", Map.of());
    assertThat(signalled(log)).containsOnly(owner.id(), ben.id());
    ann.delete(path);
    assertThat(signalled(log)).containsOnly(ann.id(), cy.id());
  }

  private List<String> signalled(ChangeLogReader log) {
    List<String> users = new ArrayList<>();
    log.read(batch -> batch.entries().forEach(entry -> users.add(entry.user().toString())));
    users.retainAll(List.of(owner.id(), ann.id(), ben.id(), cy.id()));
    return users;
  }
}
