package io.kodama.feature.polls;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.model.RoomId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the lists of voters. */
class VotersIT {

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser author = api.createUser();
  private final List<ApiUser> voters = api.createUsers(5);
  private final RoomId room = api.createGroup(author, voters.toArray(ApiUser[]::new));
  private final String poll = "/rooms/" + room + "/messages/1";
  private final String list = poll + "/poll/voters?option=";

  private void sendAndVote(boolean anonymous) {
    Object options = Map.of("options", List.of("No", "Yes"), "anonymous", anonymous);
    author.post(
        "/rooms/" + room + "/messages",
        Map.of("client_id", UUID.randomUUID(), "content", "?", "poll", options));
    voters.forEach(voter -> voter.put(poll + "/vote", Map.of("options", List.of(1))));
  }

  private static List<String> ids(TestResponse... pages) {
    return Stream.of(pages)
        .flatMap(page -> page.json().get("user_ids").valueStream())
        .map(JsonNode::textValue)
        .toList();
  }

  @Test
  void shouldListAllVotersOfAnOption() {
    sendAndVote(false);

    TestResponse first = author.get(list + "1&limit=3");
    TestResponse last = author.get(list + "1&limit=3&cursor=" + first.text("next_cursor"));

    assertThat(ids(first, last)).isEqualTo(voters.reversed().stream().map(ApiUser::id).toList());
    assertThat(last.json().has("next_cursor")).isFalse();
    assertThat(ids(author.get(list + 0))).isEmpty();
    assertThat(author.get(list + 2).status()).isEqualTo(422);
    author.delete(poll);
    assertThat(author.get(list + 1).status()).isEqualTo(404);
  }

  @Test
  void shouldHideAFormerMemberFromAGuest() {
    sendAndVote(false);
    api.updateUser(voters.getFirst(), "guest", true);
    voters.getLast().post("/rooms/" + room + "/leave");

    assertThat(ids(voters.getFirst().get(list + 1)))
        .hasSize(4)
        .doesNotContain(voters.getLast().id());
  }

  @Test
  void shouldNotListAnAnonymousPoll() {
    sendAndVote(true);

    assertThat(author.get(list + 1).status()).isEqualTo(403);
  }
}
