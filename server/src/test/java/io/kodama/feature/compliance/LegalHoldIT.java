package io.kodama.feature.compliance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.postgres.PostgresMessageChangeStore;
import io.kodama.model.Button;
import io.kodama.model.Draft;
import io.kodama.model.MessageExtras;
import io.kodama.model.Placement;
import io.kodama.model.Poll;
import io.kodama.model.RoomId;
import io.kodama.model.SendOptions;
import io.kodama.platform.db.Sql;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a hold keeps whole messages, whatever changes or removes them. */
class LegalHoldIT {

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser author = api.createUser();
  private final ApiUser owner = api.createUser();
  private final List<ApiUser> voters = api.createUsers(4);
  private final ApiUser first = voters.getFirst();
  private final RoomId room =
      api.createGroup(owner, author, first, voters.get(1), voters.get(2), voters.get(3));
  private final String message = "/rooms/" + room + "/messages/1";
  private String hold;

  enum Removal {
    MESSAGE,
    ROOM,
    AUTHOR,
    RETENTION
  }

  @AfterEach
  void release() {
    api.admin().delete(hold);
    while (api.database.transact("sweep", LegalHoldStore::sweep)) {}
    for (String table : List.of("held_messages", "held_responses", "held_members", "held_texts")) {
      assertThat(has(table + " WHERE room_id = " + room)).as(table).isFalse();
    }
  }

  static Stream<Arguments> removals() {
    return Stream.of(Removal.values())
        .flatMap(removal -> Stream.of(Arguments.of(removal, true), Arguments.of(removal, false)));
  }

  @ParameterizedTest
  @MethodSource("removals")
  void shouldKeepTheWholeRecordAndAllNames(Removal removal, boolean onRoom) {
    sendPoll(false);
    hold(onRoom ? null : author);
    JsonNode before = download().json("messages.json").get(0);
    assertThat(before.get("responses")).hasSize(12);
    assertThat(before.at("/slack_source/text").asText()).isEqualTo("blocks");

    switch (removal) {
      case MESSAGE -> author.delete(message);
      case ROOM -> owner.delete("/rooms/" + room);
      case AUTHOR -> erase(author);
      case RETENTION ->
          new PostgresRetentionStore(api.database)
              .expire(room, 1, ApiFixture.now().plus(Duration.ofDays(2)));
    }
    DownloadedArchive after = download();
    assertThat(after.json("messages.json")).isEmpty();
    assertThat(after.json("earlier.json")).hasSize(1);
    assertThat(
            ((ObjectNode) after.json("earlier.json").get(0))
                .remove(List.of("number", "replaced_at")))
        .isEqualTo(before);

    erase(author);
    erase(first);
    assertThat(download().json("people.json").findValuesAsText("username"))
        .contains(author.username(), first.username());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldKeepWithdrawnChangedAndErasedResponses(boolean onRoom) {
    sendPoll(false);
    hold(onRoom ? null : author);
    change(
        first,
        new Change.Vote(Set.of(1)),
        new Change.Confirm(false),
        new Change.React("ok", false));
    erase(voters.getLast());

    DownloadedArchive archive = download();
    assertThat(
            archive
                .json("earlier-responses.json")
                .valueStream()
                .map(
                    one ->
                        one.get("user_id").asText()
                            + one.get("type").asText()
                            + one.path("options")))
        .contains(
            first.id() + "vote[0]",
            first.id() + "confirmation",
            first.id() + "reaction",
            voters.getLast().id() + "vote[0]");
    assertThat(archive.json("people.json").findValuesAsText("username"))
        .contains(voters.getLast().username());
  }

  @Test
  void shouldKeepEachVersionWithItsConfirmations() {
    send(new SendOptions(null, true, null));
    hold(null);
    change(
        first,
        new Change.Confirm(true),
        new Change.Pin(true),
        new Change.Pin(false),
        new Change.Confirm(false));
    change(author, new Change.Edit("Dinner?", null), new Change.BotUpdate(null, List.of()));

    JsonNode earlier = download().json("earlier.json");
    assertThat(earlier.findValuesAsText("content")).containsExactly("Lunch?", "Lunch?", "Dinner?");
    assertThat(earlier.get(0).has("pinned_at")).isTrue();
    assertThat(earlier.at("/0/responses/0/user_id").asText()).isEqualTo(first.id());
    assertThat(earlier.at("/2/buttons/0/label").asText()).isEqualTo("Order");
  }

  @Test
  void shouldNeverKeepAnonymousVoters() {
    hold(null);
    sendPoll(true);
    for (int option : List.of(0, 1)) {
      assertThat(owner.put(message + "/vote", Map.of("options", List.of(option))).status())
          .isEqualTo(204);
    }
    erase(voters.getLast());
    assertThat(download().json("messages.json").findValuesAsText("type")).doesNotContain("vote");
    author.delete(message);

    assertThat(download().json("earlier.json").at("/0/poll/options/1/count").asInt()).isOne();
    for (String table : List.of("held_messages", "held_responses")) {
      assertThat(has(table + " t WHERE t::text LIKE '%/vote%' AND room_id = " + room)).isFalse();
    }
  }

  @Test
  void shouldKeepOnlyTheResponsesOfAHeldVoter() {
    sendPoll(false);
    hold(first);
    assertThat(download().json("responses.json")).hasSize(2);
    owner.delete("/rooms/" + room);

    DownloadedArchive archive = download();
    assertThat(archive.json("earlier.json")).isEmpty();
    assertThat(archive.json("earlier-responses.json").findValuesAsText("user_id"))
        .hasSize(3)
        .containsOnly(first.id());
    erase(owner);
    assertThat(has("held_people WHERE user_id = " + owner.id())).isFalse();
  }

  @Test
  void shouldKeepAVoterWhoIsErasedBeforeADeletedRoomIsPurged() {
    sendPoll(false);
    hold(author);
    owner.delete("/rooms/" + room);
    erase(first);

    DownloadedArchive archive = download();
    assertThat(archive.json("earlier-responses.json").findValuesAsText("type")).contains("vote");
    assertThat(archive.json("people.json").findValuesAsText("username")).contains(first.username());
  }

  @Test
  void shouldKeepOnlyTheTextsThatAHoldOnAUserCovers() {
    sendPoll(false);
    api.database
        .query(
            Sql.parse(
                "INSERT INTO agent_threads (room_id, thread_seq, user_id, title) VALUES (%1$s, 1, %2$s, 'Own thread'), (%1$s, 2, %2$s, 'Other thread')"
                    .formatted(room, owner.id())))
        .update();
    author.delete(schedule(author, "Before the hold"));
    hold(author);
    author.patch(schedule(author, "Earlier"), Map.of("content", "Current"));
    owner.patch(schedule(owner, "Not held"), Map.of("content", "Not held either"));
    author.delete(message);

    DownloadedArchive archive = download();
    JsonNode scheduled = archive.json("scheduled.json");
    assertThat(scheduled.findValuesAsText("content")).containsExactly("Current", "Earlier");
    assertThat(scheduled)
        .map(version -> version.hasNonNull("replaced_at"))
        .containsExactly(false, true);
    assertThat(archive.json("threads.json").findValuesAsText("title"))
        .containsExactly("Own thread");
    assertThat(has("held_texts WHERE kind = 'scheduled' AND user_id = " + owner.id())).isFalse();
  }

  @Test
  void shouldListACallThatTheUserOnlyJoined() {
    send(
        MessageExtras.NONE.withCall(
            new MessageExtras.Call(90, List.of(author.userId(), first.userId()), false)));
    hold(first);

    assertThat(download().json("calls.json").findValuesAsText("duration_s")).containsExactly("90");
    assertThat(DownloadedArchive.download(first, "/users/me/archive").json("calls.json"))
        .hasSize(1);
    assertThat(DownloadedArchive.download(owner, "/users/me/archive").json("calls.json")).isEmpty();
  }

  private String schedule(ApiUser user, String content) {
    Map<String, String> body =
        Map.of(
            "room_id",
            room.toString(),
            "client_id",
            UUID.randomUUID().toString(),
            "content",
            content,
            "send_at",
            ApiFixture.now().plus(Duration.ofDays(1)).toString());
    return "/scheduled/" + user.post("/scheduled", body).text("scheduled_id");
  }

  private void send(SendOptions options) {
    send(options.toExtras().withSource("{\"text\":\"blocks\"}"));
  }

  private void send(MessageExtras extras) {
    api.messages.append(
        List.of(
            new Draft(
                room,
                author.userId(),
                UUID.randomUUID(),
                "text",
                "Lunch?",
                ApiFixture.now(),
                null,
                Placement.PLAIN,
                List.of(),
                List.of(new Button("order", "Order", null)),
                extras,
                null,
                false)));
  }

  private void sendPoll(boolean anonymous) {
    send(new SendOptions(Poll.of(List.of("Soba", "Udon"), false, anonymous), true, null));
    voters.forEach(voter -> change(voter, new Change.React("ok", true)));
    voters.forEach(voter -> change(voter, new Change.Vote(Set.of(0)), new Change.Confirm(true)));
  }

  private void change(ApiUser user, Change... changes) {
    for (Change change : changes) {
      new PostgresMessageChangeStore(api.database)
          .apply(
              List.of(
                  new ChangeRequest(
                      room, 1, user.userId(), change, false, Instant.EPOCH, ApiFixture.now())));
    }
  }

  /** Holds a user, or the room for null. */
  private void hold(@Nullable ApiUser user) {
    Map<String, String> body =
        user == null
            ? Map.of("room_id", room.toString(), "reason", "Case")
            : Map.of("user_id", user.id(), "reason", "Case");
    hold = "/admin/holds/" + api.admin().post("/admin/holds", body).text("hold_id");
  }

  private void erase(ApiUser user) {
    assertThat(api.admin().delete("/admin/users/" + user.id() + "?messages=delete").status())
        .isEqualTo(204);
  }

  private DownloadedArchive download() {
    return DownloadedArchive.download(api.admin(), hold + "/archive");
  }

  private boolean has(String rows) {
    return api.database.query(Sql.parse("SELECT FROM " + rows)).exists();
  }
}
