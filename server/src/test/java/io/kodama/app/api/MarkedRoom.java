package io.kodama.app.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.postgres.PostgresMessageChangeStore;
import io.kodama.feature.slack.SlackBot;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** A private room with a marker in every kind of content. */
final class MarkedRoom {

  static final String MARKER = "planted";
  static final List<String> KINDS =
      List.of(
          "text",
          "option",
          "filename",
          "filebody",
          "link",
          "reaction",
          "reply",
          "forward",
          "button",
          "metadata",
          "stream",
          "scheduled",
          "topic",
          "last");

  /** The {@code seq} of a forward that the subject has sent. */
  static final long FORWARD = 2;

  final ApiUser owner;
  final ApiUser bot;
  final RoomId id;
  final String fileId;
  final String scheduledId;
  final UUID scheduledClientId = UUID.randomUUID();
  final List<Message> messages;

  /**
   * @param bot a member with all rights
   * @param subject the member who forwards and schedules
   * @param others members who have saved and followed the first message, and are mentioned in it
   */
  MarkedRoom(ApiFixture api, ApiUser owner, ApiUser bot, ApiUser subject, ApiUser... others) {
    this.owner = owner;
    this.bot = bot;
    id =
        api.createGroup(
            owner, Stream.concat(Stream.of(bot), Stream.of(others)).toArray(ApiUser[]::new));
    String room = "/rooms/" + id;
    ok(owner.patch(room, Map.of("topic", MARKER + "topic")));
    fileId = upload(id);
    Object poll = Map.of("options", List.of(MARKER + "option", "no"));
    String text = "@all " + MARKER + "text";
    send(
        owner,
        id,
        Map.of("content", text, "poll", poll, "confirm", true, "file_ids", List.of(fileId)));
    var link = new MessageExtras.Link("http://localhost/", MARKER + "link", null, null, null);
    Change preview = new Change.SetLinks(text, List.of(link));
    new PostgresMessageChangeStore(api.database)
        .apply(
            List.of(
                new ChangeRequest(
                    id, 1, owner.userId(), preview, false, Instant.EPOCH, ApiFixture.now())));

    RoomId direct = api.createDirectRoom(owner, bot);
    send(owner, direct, Map.of("content", MARKER + "forward", "file_ids", List.of(upload(direct))));
    send(subject, id, Map.of("forward", Map.of("room_id", direct.toString(), "seq", 1)));
    ok(owner.put(room + "/messages/" + FORWARD + "/reactions/" + MARKER + "reaction", ""));
    ok(owner.put(room + "/messages/1/pin", ""));
    send(owner, id, Map.of("content", MARKER + "reply", "thread_seq", 1, "quote_seq", 1));
    if (!subject.equals(bot)) {
      postAsBot();
    }
    send(owner, id, Map.of("content", MARKER + "last"));
    scheduledId =
        ok(subject.post(
                "/scheduled",
                Map.of(
                    "room_id",
                    id.toString(),
                    "client_id",
                    scheduledClientId,
                    "content",
                    MARKER + "scheduled",
                    "poll",
                    poll,
                    "send_at",
                    ApiFixture.now().plus(Duration.ofDays(1)).toString())))
            .text("scheduled_id");
    messages = api.messages.readRange(id, 1, Long.MAX_VALUE, 100);
    for (ApiUser member : others) {
      ok(member.put("/saved/" + messages.getFirst().messageId(), ""));
      ok(member.put(room + "/messages/1/follow", ""));
    }
  }

  String channel() {
    return SlackIds.channel(id, RoomType.GROUP);
  }

  private String upload(RoomId room) {
    return ok(owner.post(
            "/rooms/" + room + "/files?name=" + MARKER + "filename", MARKER + "filebody"))
        .text("file_id");
  }

  private void postAsBot() {
    String blocks =
        """
    [{"type": "actions", "elements": [{"type": "button", "action_id": "1",
      "text": {"type": "plain_text", "text": "%sbutton"}}]}]"""
            .formatted(MARKER);
    SlackBot slack = new SlackBot(bot);
    slack.ok(
        "chat.postMessage",
        "channel",
        channel(),
        "text",
        "x",
        "blocks",
        blocks,
        "metadata",
        Map.of("event_type", MARKER + "metadata", "event_payload", Map.of()));
    String ts =
        slack
            .ok("chat.startStream", "channel", channel(), "markdown_text", MARKER + "stream")
            .path("ts")
            .asText();
    slack.ok("chat.stopStream", "channel", channel(), "ts", ts);
  }

  private static void send(ApiUser author, RoomId room, Map<String, Object> fields) {
    Map<String, Object> body = new HashMap<>(fields);
    body.put("client_id", UUID.randomUUID());
    ok(author.post("/rooms/" + room + "/messages", body));
  }

  static TestResponse ok(TestResponse response) {
    assertThat(response.status()).as(response.body()).isLessThan(300);
    return response;
  }
}
