package io.kodama.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.Person;
import io.kodama.app.api.Reply;
import io.kodama.model.RoomId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the list of messages that mention a user. */
class MentionsIT {

  private final ApiFixture api = ApiFixture.shared();
  private final List<Person> people = api.people(3);
  private final Person ann = people.get(0);
  private final Person bob = people.get(1);
  private final Person eve = people.get(2);

  private static void say(Person writer, RoomId room, String content) {
    Reply reply = writer.post("/rooms/" + room + "/messages", ApiFixture.message(content));
    assertThat(reply.status()).isEqualTo(202);
  }

  private static List<String> named(Person reader) {
    return reader.get("/mentions").each("messages", "content");
  }

  @Test
  void shouldListWhatNamesSomebodyOrEverybodyNewestFirst() {
    RoomId one = api.group(bob, ann, eve);
    RoomId other = api.group(ann, bob);
    String name = "@" + ann.username();
    say(bob, one, "お茶は" + name + "さんに");
    say(bob, other, "＠ＡＬＬ: tea");
    say(bob, one, "nobody");
    say(eve, one, name + " and @all");
    say(ann, one, "@all of you");

    assertThat(named(ann)).containsExactly(name + " and @all", "＠ＡＬＬ: tea", "お茶は" + name + "さんに");
    assertThat(named(bob)).containsExactly("@all of you", name + " and @all");
    assertThat(named(eve)).containsExactly("@all of you");

    Reply page = ann.get("/mentions?limit=2");
    Reply last = ann.get("/mentions?limit=2&cursor=" + page.text("next_cursor"));
    assertThat(page.each("messages", "seq")).containsExactly("3", "1");
    assertThat(last.each("messages", "seq")).containsExactly("1");
    assertThat(last.json().has("next_cursor")).isFalse();
    assertThat(ann.get("/mentions?cursor=x").status()).isEqualTo(422);
  }

  @Test
  void shouldFollowEditsDeletionsAndMembership() {
    RoomId room = api.group(bob, ann);
    String messages = "/rooms/" + room + "/messages/";
    String name = "@" + ann.username();
    say(bob, room, "plain");
    say(bob, room, name + " one");
    say(bob, room, "@all two");

    bob.patch(messages + 1, Map.of("content", "now " + name));
    bob.patch(messages + 2, Map.of("content", "nobody any more"));
    ann.put(messages + "3/reactions/x", "");
    Reply mentions = ann.get("/mentions");
    assertThat(mentions.each("messages", "content")).containsExactly("@all two", "now " + name);
    assertThat(mentions.json().at("/messages/0/reactions/0/mine").booleanValue()).isTrue();

    bob.patch(messages + 2, Map.of("content", "again " + name));
    bob.delete(messages + 3);
    assertThat(named(ann)).containsExactly("again " + name, "now " + name);

    ann.post("/rooms/" + room + "/leave");
    assertThat(named(ann)).isEmpty();
    say(bob, room, "@all who are here");
    bob.put("/rooms/" + room + "/members/" + ann.id(), Map.of("role", "member"));
    assertThat(named(ann)).as("not while away").containsExactly("again " + name, "now " + name);
    bob.delete("/rooms/" + room);
    assertThat(named(ann)).isEmpty();
  }
}
