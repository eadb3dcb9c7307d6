package io.kodama.core.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.OpenedRoom;
import io.kodama.client.http.PostRange;
import io.kodama.model.RoomId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class IncludedPartsIT {

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser owner = api.createUser();
  private final ApiUser former = api.createUser();
  private final ApiUser guest = api.createGuest();
  private final RoomId room = api.createGroup(owner, former, guest);
  private final String path = "/rooms/" + room;

  @BeforeEach
  void writeHistory() {
    former.patch("/users/me", Map.of("status", Map.of("text", "Hidden from guests")));
    owner.post(path + "/messages", ApiFixture.newMessage("花🌸".repeat(1_500)));
    awaitSeq(1);
    former.post(
        path + "/messages",
        Map.of("client_id", UUID.randomUUID(), "content", "@" + owner.username(), "thread_seq", 1));
    awaitSeq(2);
    former.post(path + "/leave");
    owner.put(path + "/messages/1/pin", "");
    owner.put(path + "/messages/1/reactions/ok", "");
    owner.put("/saved/" + owner.get(path + "/messages/1").text("message_id"), Map.of());
  }

  private void awaitSeq(long seq) {
    await().until(() -> api.rooms.find(room).orElseThrow().lastSeq() == seq);
  }

  @Test
  void shouldAddWhatEachEndpointReturnsToTheSameReader() {
    for (ApiUser reader : List.of(owner, guest)) {
      ObjectNode page =
          (ObjectNode) reader.get(path + "/messages?include=authors,members,pins,events").json();
      JsonNode included = page.remove("included");

      assertThat(page).isEqualTo(reader.get(path + "/messages").json());
      for (String part : List.of("members", "pins", "events")) {
        assertThat(included.get(part)).isEqualTo(reader.get(path + "/" + part).json());
      }
      assertThat(included.get("authors")).isEqualTo(reader.get("/users?ids=" + former.id()).json());
      assertThat(included.at("/authors/users/0").has("status")).isEqualTo(reader.equals(owner));
      assertThat(included.at("/pins/messages")).hasSize(1);
    }
    assertThat(owner.get(path + "/messages?include=authors").json().at("/included/authors/users"))
        .hasSize(2);
  }

  @Test
  void shouldCheckTheMembershipAndItsVersionInEveryRequest() {
    String request = path + "/messages?include=members";
    JsonNode before = guest.get(request).json().at("/included/state_rev");

    owner.delete(path + "/members/" + guest.id());

    assertThat(guest.get(request).status()).isEqualTo(404);
    assertThat(owner.get(request).json().at("/included/state_rev")).isNotEqualTo(before);
  }

  @Test
  void shouldIncludeOnlyTheThreadsOfTheRoom() {
    String threads = "/included/threads/threads";

    assertThat(owner.get(path + "?include=threads").json().at(threads)).hasSize(1);
    assertThat(
            owner
                .get("/rooms/" + api.createGroup(owner) + "?include=threads")
                .json()
                .requiredAt(threads))
        .isEmpty();
  }

  @Test
  void shouldReturnAndAuthorizeEachPartOfTheUserStateLikeItsEndpoint() {
    Map<String, String> paths = new HashMap<>(Map.of("self", "/users/me", "drafts", "/drafts"));
    Stream.of("notifications", "sidebar", "groups")
        .forEach(name -> paths.put(name, "/users/me/" + name));
    Stream.of("threads", "mentions", "saved", "blocks", "scheduled", "requests")
        .forEach(name -> paths.put(name, "/" + name));
    ApiUser bot = api.createBot("read");

    JsonNode included =
        owner
            .get("/users/me/state?include=" + String.join(",", paths.keySet()))
            .json()
            .get("included");

    paths.forEach(
        (name, own) -> {
          assertThat(included.get(name)).as(name).isEqualTo(owner.get(own).json());
          assertThat(bot.get("/users/me/state?include=self," + name).status())
              .as(name)
              .isEqualTo(bot.get(own).status());
        });
  }

  @Test
  void shouldListTheValidNamesForAnUnknownOne() {
    for (String names : List.of("saved", "pins,", "")) {
      TestResponse response = owner.get(path + "/messages?include=" + names);

      assertThat(response.code()).isEqualTo("invalid");
      assertThat(response.text("detail")).endsWith("authors, events, members, pins");
    }
  }

  @Test
  @SuppressWarnings("removal") // Tests the deprecated HTTP classes.
  void shouldBeReadableWithTheJavaClient() {
    KodamaApi client = KodamaApi.at(api.client.base()).as(owner::token);

    OpenedRoom opened = client.posts().open(room.toString(), PostRange.newest());

    assertThat(opened.messages()).hasSize(2);
    assertThat(opened.included().pins().messages()).isEqualTo(client.posts().pins(room.toString()));
    assertThat(client.account().state().saved().messages()).hasSize(1);
  }
}
