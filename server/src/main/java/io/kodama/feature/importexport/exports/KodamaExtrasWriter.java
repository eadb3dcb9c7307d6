package io.kodama.feature.importexport.exports;

import io.kodama.core.records.MessageRecord;
import io.kodama.feature.importexport.exports.ExportWriter.ExportedMessage;
import io.kodama.model.Attachment;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageExtras.Forwarded;
import io.kodama.model.MessageExtras.Link;
import io.kodama.model.MessageRequest;
import io.kodama.model.Poll;
import io.kodama.model.UserId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Writes a message's files, poll, confirmations, forward, link previews, call summary, request and
 * note in the Kodama format.
 */
record KodamaExtrasWriter(ExportArchive archive, ExportedUsers users) {

  void addTo(Map<String, Object> line, ExportedMessage exported) throws IOException {
    line.put("files", files(exported.message().files()));
    MessageExtras extras = exported.message().extras();
    if (extras.poll() != null) {
      line.put("poll", poll(extras.poll(), exported.record()));
    }
    if (extras.confirmations() != null) {
      List<String> confirmedBy = exported.record().confirmedBy().stream().map(this::id).toList();
      line.put(
          "confirmations", Map.of("count", extras.confirmations().count(), "users", confirmedBy));
    }
    if (extras.forwarded() != null) {
      line.put("forwarded", forwarded(extras.forwarded()));
    }
    if (!extras.links().isEmpty()) {
      line.put("links", extras.links().stream().map(KodamaExtrasWriter::link).toList());
    }
    MessageExtras.Call call = extras.call();
    if (call != null) {
      List<String> joined = call.userIds().stream().map(this::id).toList();
      line.put(
          "call",
          Map.of("duration_s", call.durationSeconds(), "users", joined, "missed", call.missed()));
    }
    if (extras.streaming() || extras.interrupted()) {
      line.put("interrupted", true); // no bot will finish the copy
    }
    if (extras.request() != null) {
      line.put("request", request(extras.request()));
    }
    if (extras.note() instanceof MessageExtras.Note(var editor, boolean coedited)) {
      Map<String, Object> note = new LinkedHashMap<>();
      note.put("editor", editor == null ? null : id(editor));
      note.put("coedited", coedited);
      line.put("note", note);
    }
    if (extras.data() != null) {
      line.put("data", extras.data());
    }
    if (extras.linksRemoved()) {
      line.put("links_removed", true);
    }
  }

  /** Also adds the user to the export. */
  private String id(UserId user) {
    return users.get(user).userId().toString();
  }

  private List<Map<String, Object>> files(List<Attachment> attachments) throws IOException {
    List<Map<String, Object>> files = new ArrayList<>();
    for (Attachment file : attachments) {
      String path = archive.scheduleAttachment(file).orElse("");
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("name", file.name());
      fields.put("path", path);
      if (!path.isEmpty()) {
        archive.findTranscript(file).ifPresent(transcript -> fields.put("transcript", transcript));
      }
      files.add(fields);
    }
    return files;
  }

  private Map<String, Object> poll(Poll poll, MessageRecord record) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put(
        "options",
        poll.options().stream()
            .map(one -> Map.of("text", one.text(), "count", one.count()))
            .toList());
    fields.put("multiple", poll.multiple());
    fields.put("anonymous", poll.anonymous());
    fields.put("closed", poll.closed());
    fields.put(
        "votes",
        record.votes().stream()
            .map(vote -> Map.of("user", id(vote.userId()), "options", vote.options()))
            .toList());
    return fields;
  }

  private Map<String, Object> request(MessageRequest request) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("kind", request.kind().name().toLowerCase(Locale.ROOT));
    fields.put("requester", request.requester() == null ? null : id(request.requester()));
    fields.put("assignees", request.assignees().stream().map(this::assignee).toList());
    fields.put("needs_all", request.needsAll());
    fields.put("due_date", request.dueDate() == null ? null : request.dueDate().toString());
    fields.put("due_at", request.dueAt() == null ? null : request.dueAt().toEpochMilli());
    return fields;
  }

  private Map<String, Object> assignee(MessageRequest.Assignee assignee) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("user", id(assignee.userId()));
    fields.put("status", assignee.status().name().toLowerCase(Locale.ROOT));
    if (assignee.respondedAt() != null) {
      fields.put("responded_at", assignee.respondedAt().toEpochMilli());
    }
    return fields;
  }

  private Map<String, Object> forwarded(Forwarded forwarded) throws IOException {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("time", forwarded.timestamp().toEpochMilli());
    fields.put("text", forwarded.content());
    fields.put("files", files(forwarded.files()));
    if (forwarded.userId() != null) {
      fields.put("author", id(forwarded.userId()));
    }
    if (forwarded.roomId() != null) {
      fields.put("room", forwarded.roomId().toString());
      fields.put("seq", forwarded.seq());
    }
    return fields;
  }

  /** Omits the image, whose URL is valid only on this server. */
  private static Map<String, Object> link(Link link) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("url", link.url());
    fields.put("title", link.title());
    fields.put("description", link.description());
    fields.put("site", link.site());
    return fields;
  }
}
