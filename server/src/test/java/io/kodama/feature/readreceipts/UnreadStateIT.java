package io.kodama.feature.readreceipts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.core.delivery.StateChange;
import io.kodama.core.delivery.StateChange.Topic;
import io.kodama.model.RoomId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The unread mentions, unread threads and notification settings in the room list. */
class UnreadStateIT {

  private final ApiFixture api = ApiFixture.shared();
  private final List<ApiUser> users = api.createUsers(3);
  private final ApiUser ann = users.get(0);
  private final ApiUser bob = users.get(1);
  private final ApiUser eve = users.get(2);
  private final RoomId room = api.createGroup(bob, ann);
  private final String path = "/rooms/" + room;
  private final String atAnn = "@" + ann.username();

  private long lastSeq() {
    return Objects.requireNonNull(api.messages.findHeads(List.of(room)).get(room)).seq();
  }

  private long send(ApiUser author, String content) {
    return send(author, content, Map.of());
  }

  private long send(ApiUser author, String content, Map<String, Object> fields) {
    long seq = lastSeq() + 1;
    Map<String, Object> body = new HashMap<>(fields);
    body.putAll(ApiFixture.newMessage(content));
    assertThat(author.post(path + "/messages", body).status()).isEqualTo(202);
    await().until(() -> lastSeq() == seq);
    return seq;
  }

  private long reply(ApiUser author, long thread, String content) {
    return send(author, content, Map.of("thread_seq", thread));
  }

  private void edit(long seq, String content) {
    assertThat(bob.patch(path + "/messages/" + seq, Map.of("content", content)).status())
        .isEqualTo(200);
  }

  private void post(String route, Map<String, Object> body) {
    assertThat(ann.post(path + route, body).status()).isEqualTo(204);
  }

  private void see(long seq) {
    post("/mentions/read", Map.of("seqs", List.of(seq)));
  }

  /**
   * Returns the room from the room list, after checking that fetching it individually returns the
   * same.
   */
  private JsonNode listed(ApiUser member) {
    JsonNode listed = member.get("/rooms").json().at("/rooms/0");
    assertThat(member.get(path).json()).isEqualTo(listed);
    return listed;
  }

  private List<Long> unreadMentions(ApiUser member) {
    JsonNode listed = listed(member);
    List<Long> seqs = new ArrayList<>();
    listed.path("mentions").forEach(mention -> seqs.add(mention.get("seq").longValue()));
    assertThat(listed.get("unread_mentions").intValue()).isEqualTo(seqs.size());
    return seqs;
  }

  @Test
  void shouldKeepAMentionUnreadUntilItWasSeen() {
    send(bob, atAnn + " and @all");
    reply(bob, 1, atAnn + " in a thread");
    send(ann, "@all and " + atAnn);
    reply(ann, 1, "a reply");
    post("/read", Map.of("seq", 4));
    post("/messages/1/thread/read", Map.of("seq", 4));

    assertThat(listed(ann).get("mentions").toString())
        .isEqualTo(
            "[{\"seq\":2,\"user_id\":\"%1$s\",\"thread_seq\":1},{\"seq\":1,\"user_id\":\"%1$s\"}]"
                .formatted(bob.id()));
    assertThat(unreadMentions(bob)).containsExactly(3L);
    see(2);
    assertThat(unreadMentions(ann)).containsExactly(1L);
    see(1);
    assertThat(unreadMentions(ann)).isEmpty();
    assertThat(unreadMentions(bob)).containsExactly(3L);
  }

  @Test
  void shouldNotCountMentionsFromBeforeAUserJoined() {
    send(bob, "@all before");
    bob.put(path + "/members/" + eve.id(), Map.of("role", "member"));
    send(bob, "@all after");

    assertThat(unreadMentions(eve)).containsExactly(2L);
  }

  @Test
  void shouldListTheNewestHundredAndThenTheOlderOnes() {
    for (int i = 0; i < 102; i++) {
      bob.post(path + "/messages", ApiFixture.newMessage(i % 2 == 0 ? atAnn : "@all"));
    }
    await().until(() -> lastSeq() == 102);

    List<Long> newest = unreadMentions(ann);
    assertThat(newest.reversed()).isEqualTo(LongStream.rangeClosed(3, 102).boxed().toList());
    post("/mentions/read", Map.of("seqs", newest));
    assertThat(unreadMentions(ann)).containsExactly(2L, 1L);
  }

  @Test
  void shouldAgreeWithAModelAfterRandomActions() {
    Random random = new Random(36);
    NavigableSet<Long> mentions = new TreeSet<>();
    NavigableSet<Long> unread = new TreeSet<>();
    NavigableSet<Long> replies = new TreeSet<>();
    List<Long> messages = new ArrayList<>();
    long root = send(bob, "root");
    messages.add(send(bob, "plain"));
    for (int step = 0; step < 70; step++) {
      long some = messages.get(random.nextInt(messages.size()));
      String mention = random.nextBoolean() ? atAnn : "@all";
      switch (random.nextInt(12)) {
        case 0, 1, 2 -> {
          boolean isReply = random.nextBoolean();
          long seq = isReply ? reply(bob, root, mention) : send(bob, mention);
          messages.add(seq);
          mentions.add(seq);
          unread.add(seq);
          if (isReply) {
            replies.add(seq);
          }
        }
        case 3 -> messages.add(send(bob, "plain"));
        case 4, 5 -> {
          boolean removed = mentions.remove(some);
          edit(some, removed ? "plain" : mention);
          if (removed) {
            see(some); // It is unspecified whether a seen mention becomes unread again when an edit
            // restores it.
            unread.remove(some);
          } else {
            mentions.add(some);
            unread.add(some);
          }
        }
        case 6, 7 -> {
          see(some);
          unread.remove(some);
        }
        case 8 -> post("/read", Map.of("seq", lastSeq()));
        case 9 -> {
          post("/unread", Map.of("seq", some));
          mentions.tailSet(some).stream()
              .filter(seq -> !replies.contains(seq))
              .forEach(unread::add);
        }
        case 10 -> {
          post("/mentions/read", Map.of("all", true));
          unread.clear();
        }
        default -> {
          bob.delete(path + "/messages/" + some);
          messages.set(messages.indexOf(some), send(bob, "plain"));
          mentions.remove(some);
          unread.remove(some);
        }
      }
      assertThat(unreadMentions(ann))
          .as("step %d", step)
          .containsExactlyElementsOf(unread.descendingSet());
    }
  }

  @Test
  void shouldMarkMentionUnreadWhenEditRestoresIt() {
    send(bob, atAnn);
    edit(1, "plain");
    post("/mentions/read", Map.of("all", true));
    edit(1, atAnn);

    assertThat(unreadMentions(ann)).containsExactly(1L);
  }

  @Test
  void shouldCountThreadsIndependentlyOfTheRoomMarker() {
    send(ann, "one");
    send(ann, "two");
    reply(bob, 1, "a");
    reply(bob, 1, "b");
    reply(bob, 2, "c");
    post("/messages/1/thread/read", Map.of("seq", 3));
    assertThat(listed(ann).get("read_seq").longValue()).isZero();
    post("/read", Map.of("seq", 5));
    assertThat(listed(ann).get("unread_threads").intValue()).isEqualTo(2);
    assertThat(listed(bob).get("unread_threads").intValue()).isZero();

    bob.delete(path + "/messages/4");
    assertThat(listed(ann).get("unread_threads").intValue()).isEqualTo(1);
    ann.delete(path + "/messages/2/follow");
    assertThat(listed(ann).get("unread_threads").intValue()).isZero();
  }

  @Test
  void shouldNotifyTheUsersDevicesOfEachChange() {
    send(bob, "one");
    String saved = "/saved/" + ann.get(path + "/messages/1").text("message_id");
    see(1);
    post("/unread", Map.of("seq", 1));
    post("/messages/1/thread/read", Map.of("seq", 1));
    ann.put(path + "/messages/1/follow", "");
    ann.put(saved, "");
    ann.delete(saved);
    ann.put(path + "/notifications", Map.of("level", "none"));
    ann.put("/users/me/notifications", Map.of("level", "mentions"));

    StateChange last = new StateChange(ann.userId(), Topic.SETTINGS, null);
    await().until(() -> api.deliveries.stateChangesOf(ann.userId()).contains(last));
    assertThat(api.deliveries.stateChangesOf(ann.userId()))
        .map(change -> change.topic().wireName() + (room.equals(change.roomId()) ? " of room" : ""))
        .containsExactly(
            "mentions of room",
            "mentions of room",
            "threads of room",
            "threads of room",
            "saved",
            "saved",
            "room_settings of room",
            "settings");
    assertThat(listed(ann).get("notification_settings"))
        .isEqualTo(ann.get(path + "/notifications").json());
    assertThat(listed(ann).at("/notification_settings/level").textValue()).isEqualTo("none");
  }

  @Test
  void shouldRejectAnAmbiguousOrOversizedRequest() {
    send(bob, atAnn);
    for (Map<String, Object> body :
        List.<Map<String, Object>>of(
            Map.of(),
            Map.of("all", false),
            Map.of("all", true, "seqs", List.of(1)),
            Map.of("seqs", List.of(1, -1)),
            Map.of("seqs", Collections.nCopies(201, 1)))) {
      assertThat(ann.post(path + "/mentions/read", body).status()).as("%s", body).isEqualTo(422);
    }
    assertThat(unreadMentions(ann)).containsExactly(1L);
  }
}
