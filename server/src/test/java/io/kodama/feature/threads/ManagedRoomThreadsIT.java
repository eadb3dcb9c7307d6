package io.kodama.feature.threads;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.Marketplace;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests that the members of a managed room follow its threads without taking part in them. */
class ManagedRoomThreadsIT {
  private final ApiFixture api = ApiFixture.shared();
  private final Marketplace desk = new Marketplace(api);
  private final ApiUser customer = desk.createUser();
  private final ApiUser agent = desk.createUser();
  private final String room = "/rooms/" + desk.createRoom(api.newUsername(), customer, agent);

  @Test
  void shouldCountTheRepliesOfAThreadThatTheMemberNeverWroteIn() {
    ask(room);
    reply(room);
    reply(room);

    assertThat(agent.get(room).text("unread_threads")).isEqualTo("1");
    assertThat(unreadReplies(agent)).containsExactly("2");
    assertThat(unreadReplies(customer)).containsExactly("0");

    agent.post(room + "/messages/1/thread/read", Map.of("seq", 2));
    reply(room);
    assertThat(unreadReplies(agent)).containsExactly("2");
  }

  @Test
  void shouldCountOnlyLaterRepliesForANewMember() {
    ApiUser colleague = desk.createUser();
    ask(room);
    reply(room);
    desk.callAs(colleague, "PUT", room + "/members/" + colleague.id(), Map.of("role", "member"));

    reply(room);

    assertThat(unreadReplies(colleague)).containsExactly("1");
  }

  @Test
  void shouldRespectAnUnfollow() {
    ask(room);
    reply(room);
    agent.delete(room + "/messages/1/follow");

    reply(room);

    assertThat(unreadReplies(agent)).isEmpty();
  }

  @Test
  void shouldLeaveOrdinaryRoomsAlone() {
    ApiUser owner = api.createUser();
    String group = "/rooms/" + api.createGroup(owner, customer);
    ask(group);

    reply(group);

    assertThat(unreadReplies(customer)).containsExactly("0");
    assertThat(unreadReplies(owner)).isEmpty();
  }

  private void ask(String path) {
    customer.post(path + "/messages", ApiFixture.newMessage("Where is my order?"));
  }

  private void reply(String path) {
    customer.post(
        path + "/messages",
        Map.of("client_id", UUID.randomUUID(), "content", "Any news?", "thread_seq", 1));
  }

  private static List<String> unreadReplies(ApiUser user) {
    return user.get("/threads").fieldValues("threads", "unread");
  }
}
