package io.kodama.feature.notifications.keywords;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.core.delivery.StateChange;
import io.kodama.feature.notifications.store.NotificationOptionStore;
import io.kodama.model.RoomId;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.jobs.TestJobs;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that keywords count as mentions. */
class KeywordsIT {

  private static final String SETTINGS = "/users/me/notifications";

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final ApiUser bob = api.createUser();
  private final RoomId room = api.createGroup(bob, ann);
  private final String messages = "/rooms/" + room + "/messages";
  private final List<StateChange> published = new ArrayList<>();
  private final List<ScheduledJob> jobs =
      new KeywordScanner(api.database, published::add, ApiFixture::now)
          .start(TestJobs.manual(ApiFixture::now));

  @AfterEach
  void removeKeywords() {
    setKeywords();
  }

  private void setKeywords(String... keywords) {
    assertThat(ann.put(SETTINGS + "/keywords", Map.of("keywords", keywords)).status())
        .isEqualTo(204);
  }

  private void send(String content) {
    send(content, Map.of());
  }

  private void send(String content, Map<String, ?> fields) {
    Map<String, Object> body = new HashMap<>(ApiFixture.newMessage(content));
    body.putAll(fields);
    assertThat(bob.post(messages, body).status()).isEqualTo(202);
  }

  private void edit(int seq, String content) {
    bob.patch(messages + "/" + seq, Map.of("content", content));
  }

  private List<String> mentions() {
    jobs.forEach(TestJobs::run);
    return ann.get("/mentions").fieldValues("messages", "seq");
  }

  private int unread() {
    return ann.get("/rooms/" + room).json().get("unread_mentions").intValue();
  }

  @Test
  void shouldMatchOnlyNewMessagesOfOthersInOwnRooms() {
    send("deploy earlier");
    setKeywords("deploy", "障害");
    send("本番で障害です");
    send("redeploy");
    ann.post(messages, ApiFixture.newMessage("my deploy"));
    bob.post("/rooms/" + api.createGroup(bob) + "/messages", ApiFixture.newMessage("deploy"));

    assertThat(mentions()).containsExactly("2");
    assertThat(unread()).isOne();
    assertThat(published)
        .containsOnlyOnce(new StateChange(ann.userId(), StateChange.Topic.MENTIONS, room));
    assertThat(bob.get(messages + "/2").json().has("mentions")).isFalse();

    ann.post("/rooms/" + room + "/mentions/read", Map.of("seqs", List.of(2)));
    assertThat(unread()).isZero();
  }

  @Test
  void shouldMatchEveryVisibleTextButNoLabel() {
    setKeywords("on call", "poll");
    send("on **call**");
    send("On call?", Map.of("thread_seq", 1));
    send("FYI", Map.of("forward", Map.of("room_id", room.toString(), "seq", 1)));
    send("?", Map.of("poll", Map.of("options", List.of("on call", "off"))));
    send("?", Map.of("poll", Map.of("options", List.of("on", "call"))));

    assertThat(mentions()).containsExactly("4", "3", "2", "1");
  }

  @Test
  void shouldMatchOnlyTheEditsOfOthersInANote() {
    setKeywords("deploy");
    send("theirs", Map.of("note", true));
    ann.post(messages, ApiFixture.newMessage("mine"));
    long rev = ann.put(messages + "/2/note", Map.of()).json().path("rev").asLong();
    assertThat(mentions()).isEmpty();

    ann.patch(messages + "/1", Map.of("content", "deploy", "rev", 0));
    bob.patch(messages + "/2", Map.of("content", "deploy", "rev", rev));

    assertThat(mentions()).containsExactly("2");
    assertThat(unread()).isOne();
  }

  @Test
  void shouldFollowEditsAndDeletions() {
    String name = "@" + ann.username();
    setKeywords("deploy");
    List.of("plain", "deploy", name + " deploy", name + " deploy", "deploy").forEach(this::send);
    assertThat(mentions()).containsExactly("5", "4", "3", "2");
    ann.post("/rooms/" + room + "/mentions/read", Map.of("all", true));

    edit(1, "deploy");
    edit(2, "plain");
    edit(3, name);
    edit(4, "deploy");
    bob.delete(messages + "/5");

    assertThat(mentions()).containsExactly("4", "3", "1");
    assertThat(unread()).isOne();
  }

  @Test
  void shouldNotMatchAnOldEditAfterAReaction() {
    send("plain");
    edit(1, "deploy");
    new NotificationOptionStore(api.database)
        .setKeywords(ann.userId(), List.of("deploy"), ApiFixture.now().plusMillis(1));
    bob.put(messages + "/1/reactions/ok", "");

    assertThat(mentions()).isEmpty();
  }

  @Test
  void shouldStayUnreadIfAnotherMentionWasReadBeforeTheMatch() {
    setKeywords("deploy");
    send("@all");
    send("deploy");
    ann.post("/rooms/" + room + "/mentions/read", Map.of("seqs", List.of(1)));

    assertThat(mentions()).hasSize(2);
    assertThat(unread()).isOne();
  }

  @Test
  void shouldFollowNewRoomsChangedKeywordsAndBlocks() {
    setKeywords("m1", "m2");
    ApiFixture.sendMessages(bob, api.createGroup(bob, ann), 1);
    assertThat(mentions()).containsExactly("1");

    setKeywords("m3");
    ApiFixture.sendMessages(bob, room, 3);
    assertThat(mentions()).containsExactly("3", "1");

    ann.put("/blocks/" + bob.id(), "");
    published.clear();
    send("m3");
    assertThat(mentions()).isEmpty();
    assertThat(published).noneMatch(change -> change.userId().equals(ann.userId()));
  }

  @Test
  void shouldKeepKeywordsAndThePauseWhenTheSettingsAreReplaced() {
    setKeywords(" Deploy ", "ｄｅｐｌｏｙ");
    ann.put(SETTINGS + "/pause", Map.of("until", ApiFixture.now().plusSeconds(3_600).toString()));
    ann.put(SETTINGS, Map.of("level", "mentions"));

    assertThat(ann.get(SETTINGS).json().get("keywords")).hasToString("[\"Deploy\"]");
    assertThat(ann.get(SETTINGS).json().has("paused_until")).isTrue();
  }

  @Test
  void shouldRejectInvalidKeywords() {
    for (List<String> keywords :
        List.of(
            List.of(" "), List.of("a\0b"), List.of("x".repeat(51)), Collections.nCopies(51, "x"))) {
      assertThat(ann.put(SETTINGS + "/keywords", Map.of("keywords", keywords)).status())
          .isEqualTo(422);
    }
  }
}
