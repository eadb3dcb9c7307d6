package io.kodama.feature.reactions;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.model.RoomId;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReactionsIT {
  private final ApiFixture api = ApiFixture.shared();
  private final List<ApiUser> users = api.createUsers(2);
  private final ApiUser ann = users.get(0);
  private final ApiUser bob = users.get(1);
  private RoomId room = new RoomId(1);

  @BeforeEach
  void sendThreeMessages() {
    room = api.createGroup(ann, bob);
    ApiFixture.sendMessages(bob, room, 3);
  }

  private String messagePath(int seq) {
    return "/rooms/" + room + "/messages/" + seq;
  }

  private static String reactionPath(String text) {
    return "/reactions/" + URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  @Test
  void shouldMarkOwnReactionsForEachReader() {
    assertThat(ann.put(messagePath(1) + reactionPath("\u2764"), Map.of()).status()).isEqualTo(204);
    bob.put(messagePath(1) + reactionPath("\u2764\uFE0F"), Map.of());
    bob.put(messagePath(1) + reactionPath("了解"), Map.of());

    JsonNode reactions = ann.get(messagePath(1)).json().get("reactions");
    assertThat(reactions.findValuesAsText("reaction")).containsExactly("\u2764\uFE0F", "了解");
    assertThat(reactions.findValuesAsText("count")).containsExactly("2", "1");
    assertThat(reactions.findValuesAsText("mine")).containsExactly("true", "false");
    assertThat(reactions.at("/0/user_ids"))
        .extracting(JsonNode::textValue)
        .containsExactly(bob.id(), ann.id());
    JsonNode page = bob.get("/rooms/" + room + "/messages").json();
    assertThat(page.at("/messages/0/reactions/1/mine").booleanValue()).isTrue();
    assertThat(page.get("rev").longValue()).isEqualTo(3);
    TestResponse who = ann.get(messagePath(1) + "/reactions?reaction=%E2%9D%A4&limit=1");
    assertThat(who.json().at("/reactions/0/user_ids/0").textValue()).isEqualTo(bob.id());
    assertThat(
            ann.get(
                    messagePath(1)
                        + "/reactions?reaction=%E2%9D%A4&cursor="
                        + who.text("next_cursor"))
                .json()
                .at("/reactions/0/user_ids/0")
                .textValue())
        .isEqualTo(ann.id());
    assertThat(ann.put(messagePath(1) + reactionPath("two words"), Map.of()).status())
        .isEqualTo(422);
  }

  @Test
  void shouldCountConcurrentReactionsExactlyOnce() throws InterruptedException, ExecutionException {
    List<ApiUser> crowd = api.createUsers(40);
    crowd.forEach(
        person -> ann.put("/rooms/" + room + "/members/" + person.id(), Map.of("role", "member")));
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<TestResponse>> responses =
          crowd.stream()
              .map(
                  person ->
                      threads.submit(
                          () -> person.put(messagePath(1) + reactionPath("👍"), Map.of())))
              .toList();
      for (Future<TestResponse> response : responses) {
        assertThat(response.get().status()).isEqualTo(204);
      }
    }

    assertThat(ann.get(messagePath(1)).json().at("/reactions/0/count").longValue()).isEqualTo(40);
    assertThat(ann.get("/rooms/" + room).text("last_rev")).isEqualTo("40");
  }
}
