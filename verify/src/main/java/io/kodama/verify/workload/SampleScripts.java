package io.kodama.verify.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.verify.workload.Sample.Sent;
import java.io.IOException;
import java.time.Instant;
import java.util.Locale;

/** The requests of each {@link MessageKind}, and the fields that they must result in. */
final class SampleScripts {

  private static final String BUTTONS = "buttons: [{id: 'ok', label: 'OK', style: 'primary'}]";
  private static final String FILES = "files: [{name: 'sample.json', size: 7}]";
  private static final String OPTIONS = "options: [{text: 'Tea'}, {text: 'Coffee'}]";

  /** Below the server's limit for a room. */
  private static final int MAX_PINS = 90;

  private SampleScripts() {}

  static void thread(Sample s) throws IOException {
    Sent root = s.send();
    s.send("thread_seq: " + root.seq());
    Sent last = s.send("in_room: true, thread_seq: " + root.seq());
    s.expect(root.key(), "replies: {count: 2, last_seq: %d}".formatted(last.seq()));
  }

  static void mention(Sample s) throws IOException {
    s.send(
        "content: '@reader @all'",
        "mentions: [{from: 0, to: 7, user_id: '%s'}, {from: 8, to: 12, user_id: null}]"
            .formatted(s.room.reader.userId()));
  }

  static void groupMention(Sample s) throws IOException {
    String handle = "group" + s.room.messages.incrementAndGet();
    String group =
        s.postOnce(
                s.room.admin.token(),
                "/api/v1/admin/groups",
                "handle: '%1$s', name: '%1$s'".formatted(handle))
            .path("group_id")
            .asText();
    s.call(
        s.room.admin, "PUT", "/admin/groups/" + group + "/members/" + s.room.reader.userId(), "");
    s.send(
        "content: '@here @%s'".formatted(handle),
        "group_mentions: [{from: 0, to: 5, here: true}, {from: 6, group_id: '%s'}]"
            .formatted(group));
  }

  static Sent file(Sample s) throws IOException {
    JsonNode file = s.inRoom(s.room.author, "POST", "/files?name=sample.json", "a: 1");
    return s.send("content: 'Attached', file_ids: [%s]".formatted(file.path("file_id")), FILES);
  }

  static void forward(Sample s) throws IOException {
    s.send(
        "forward: {room_id: '%s', seq: %d}".formatted(s.room.id, file(s).seq()),
        "forwarded: {content: 'Attached', timestamp: '*', %s}".formatted(FILES));
  }

  static void bot(Sample s) throws IOException {
    s.send(s.room.bot, BUTTONS, BUTTONS);
  }

  static void webhook(Sample s) throws IOException {
    s.postOnce(s.room.author.token(), s.room.webhookPath, "text: '%s'".formatted(s.newKey()));
    s.expect(s.key(), "message_type: 'text'");
  }

  static void slackBot(Sample s) throws IOException {
    String digits = Long.toString(Long.parseLong(s.room.id), 36).toUpperCase(Locale.ROOT);
    String channel = "%10s".formatted(digits).replace(' ', '0');
    JsonNode response =
        s.postOnce(
            "xoxb-" + s.room.bot.token(),
            "/slack/api/chat.postMessage",
            """
            channel: 'C%s', blocks: [
              {type: 'section', text: {type: 'plain_text', text: '%s'}},
              {type: 'actions', elements: [
                {type: 'button', action_id: 'ok', text: {type: 'plain_text', text: 'OK'}}]}]
            """
                .formatted(channel, s.newKey()));
    if (!response.path("ok").asBoolean()) {
      throw new IOException(response.toString()); // transient errors also have the status 200
    }
    s.expect(s.key(), "user_id: '%s', buttons: [{label: 'OK'}]".formatted(s.room.bot.userId()));
  }

  static void slackBlocks(Sample s) throws IOException {
    slackBot(s);
    s.expect(s.key(), "blocks: [{type: 'section'}, {type: 'actions', elements: [{label: 'OK'}]}]");
  }

  static void edit(Sample s) throws IOException {
    s.change(
        s.room.author, file(s), "PATCH", "content: 'Edited'", "content: 'Edited', edited_at: '*'");
  }

  static void deletion(Sample s) throws IOException {
    s.change(s.room.author, s.send(), "DELETE", "", "message_type: 'deleted', content: '—'");
  }

  static void reaction(Sample s) throws IOException {
    react(s, s.send());
  }

  private static void react(Sample s, Sent message) throws IOException {
    s.change(
        s.room.reader,
        message,
        "PUT /reactions/%F0%9F%91%8D",
        "",
        "reactions: [{reaction: '👍', count: 1, user_ids: ['%s']}]"
            .formatted(s.room.reader.userId()));
  }

  static void pin(Sample s) throws IOException {
    Sent message = s.send();
    s.change(s.room.reader, message, "PUT /pin", "", "pinned_at: '*'");
    s.room.pins.add(message);
    if (s.room.pins.size() > MAX_PINS) {
      s.change(s.room.reader, s.room.pins.remove(), "DELETE /pin", "", "pinned_at: null");
    }
  }

  static Sent poll(Sample s, String flag) throws IOException {
    return s.send(
        "poll: {options: ['Tea', 'Coffee'], %s: true}".formatted(flag),
        "poll: {%s, %s: true}".formatted(OPTIONS, flag));
  }

  static void vote(Sample s) throws IOException {
    Sent poll = poll(s, "multiple");
    String votes =
        "multiple: true, options: [{text: 'Tea', count: 0}, {count: 1, user_ids: ['%s']}]"
            .formatted(s.room.reader.userId());
    s.change(s.room.reader, poll, "PUT /vote", "options: [1]", "poll: {%s}".formatted(votes));
    s.change(
        s.room.author, poll, "POST /poll/close", "", "poll: {closed: true, %s}".formatted(votes));
    react(s, poll);
  }

  static void anonymousVote(Sample s) throws IOException {
    s.change(
        s.room.reader,
        poll(s, "anonymous"),
        "PUT /vote",
        "options: [0]",
        "poll: {anonymous: true, options: [{text: 'Tea', count: 1, user_ids: []}, {count: 0}]}");
  }

  static void confirmation(Sample s) throws IOException {
    Sent request = s.send("confirm: true", "confirmations: {count: 0}");
    s.change(s.room.reader, request, "PUT /confirmation", "", "confirmations: {count: 1}");
  }

  static void task(Sample s) throws IOException {
    Sent task = request(s, "task");
    s.change(
        s.room.reader,
        task,
        "PUT /request/response",
        "status: 'done'",
        "request: {status: 'done'}");
  }

  static void approval(Sample s) throws IOException {
    Sent approval = request(s, "approval");
    s.change(
        s.room.reader,
        approval,
        "PUT /request/response",
        "status: 'approved', content: 'A laptop'",
        "request: {status: 'approved', due_date: '2099-01-31'}");
    react(s, approval);
  }

  private static Sent request(Sample s, String kind) throws IOException {
    return s.send(
        "content: 'A laptop', request: {kind: '%s', assignee_ids: ['%s'], due_date: '2099-01-31'}"
            .formatted(kind, s.room.reader.userId()),
        "request: {kind: '%s', status: 'open'}".formatted(kind));
  }

  static void note(Sample s) throws IOException {
    Sent note = s.send("note: true", "note: '*'");
    s.change(s.room.reader, note, "PATCH", "content: 'Agenda', rev: 0", "content: 'Agenda'");
  }

  /** Cancels the series, because its first occurrence can be a minute away. */
  static void series(Sample s) throws IOException {
    JsonNode series =
        s.call(
            s.room.author,
            "POST",
            "/scheduled",
            "room_id: '%s', client_id: '%s', content: 'Stand-up', ".formatted(s.room.id, s.newKey())
                + "repeat: {kind: 'working_days', time: '09:30', time_zone: 'Asia/Tokyo'}");
    s.call(s.room.author, "DELETE", "/scheduled/" + series.path("scheduled_id").asText(), "");
  }

  static void scheduled(Sample s) throws IOException {
    String fields =
        "room_id: '%s', client_id: '%s', content: 'Later', ".formatted(s.room.id, s.newKey());
    try {
      s.call(
          s.room.author,
          "POST",
          "/scheduled",
          fields
              + "poll: {options: ['Tea', 'Coffee']}, send_at: '%s'"
                  .formatted(Instant.now().plusSeconds(3)));
    } catch (SampleClient.RejectedException e) {
      throw e.hasCode("invalid") ? new IOException("the request arrived after its time", e) : e;
    }
    s.expect(s.key(), fields + "poll: {%s}".formatted(OPTIONS));
  }

  static void stream(Sample s) throws IOException {
    String path = startStream(s);
    try {
      s.inRoom(s.room.bot, "POST", path + "/append", "offset: 0, text: 'The '");
    } catch (SampleClient.RejectedException e) {
      if (!e.hasCode("closed")) {
        throw e;
      }
      // The stream timed out, but finishing still stores the text.
    }
    String answer = "content: 'The answer', " + BUTTONS;
    s.inRoom(s.room.bot, "POST", path + "/finish", answer);
    s.expect(s.key(), answer + ", streaming: null, interrupted: null, edited_at: null");
  }

  static void interruptedStream(Sample s) throws IOException {
    startStream(s);
    s.expect(s.key(), "streaming: null, interrupted: true");
    s.await("interrupted");
  }

  private static String startStream(Sample s) throws IOException {
    return "/streams/"
        + s.inRoom(s.room.bot, "POST", "/streams", "client_id: '%s'".formatted(s.newKey()))
            .path("seq");
  }

  /** The server chooses the client ID and the text of a call's summary, so calls are counted. */
  static void call(Sample s) throws IOException {
    s.client.inSession(
        s.room.author,
        sessionId -> {
          String session = "session_id: '%s'".formatted(sessionId);
          try {
            s.inRoom(s.room.author, "POST", "/call", session);
          } catch (SampleClient.RejectedException e) {
            s.inRoom(
                s.room.author, "POST", "/call/leave", session); // an earlier try may have joined
            throw e.hasCode("invalid") ? new IOException("the connection closed", e) : e;
          }
          return s.inRoom(s.room.author, "POST", "/call/leave", session);
        });
    s.expect(
        "call-" + s.room.calls.incrementAndGet(),
        "call: {missed: true, user_ids: ['%s']}".formatted(s.room.author.userId()));
  }

  /** A failed download is not retried, so a preview is required only once it has appeared. */
  static void linkPreview(Sample s) throws IOException {
    s.call(s.room.admin, "PATCH", "/admin/settings", "link_previews: true");
    s.send("content: '%s'".formatted(s.room.pageUrl()));
    Sent message = s.await("links");
    s.expect(s.key(), "links: [{url: '%s', title: 'Sample page'}]".formatted(s.room.pageUrl()));
    react(s, message);
  }
}
