package io.kodama.feature.importexport.exports;

import io.kodama.core.records.MessageRecord;
import io.kodama.feature.importexport.exports.ExportWriter.ExportedMessage;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageExtras.Forwarded;
import io.kodama.model.MessageExtras.Link;
import io.kodama.model.MessageRequest;
import io.kodama.model.Poll;
import io.kodama.model.UserId;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A forward, poll, confirmation request, task, approval, note or link preview as readable text, for
 * the formats that have no fields for them.
 *
 * @param title plain text
 * @param body Markdown; may be empty
 * @param items plain text
 */
record ExtrasBlock(String title, String body, List<String> items) {

  private static final Pattern MARKUP = Pattern.compile("[\\\\`*_~\\[\\]<>#|]");

  static List<ExtrasBlock> of(ExportedMessage exported, ExportedUsers users) {
    MessageExtras extras = exported.message().extras();
    List<ExtrasBlock> blocks = new ArrayList<>();
    Forwarded forwarded = extras.forwarded();
    if (forwarded != null) {
      UserId author = forwarded.userId();
      String from = author == null ? "" : " from " + users.get(author).displayName();
      String title = "Forwarded%s (%s)".formatted(from, forwarded.timestamp());
      blocks.add(new ExtrasBlock(title, forwarded.content(), List.of()));
    }
    if (extras.poll() != null) {
      blocks.add(poll(extras.poll(), exported.record(), users));
    }
    if (extras.confirmations() != null) {
      String total =
          total(
              "Confirmed", extras.confirmations().count(), exported.record().confirmedBy(), users);
      blocks.add(new ExtrasBlock("Confirmation requested", "", List.of(total)));
    }
    if (extras.request() != null) {
      blocks.add(request(extras.request(), exported.message(), users));
    }
    if (extras.note() instanceof MessageExtras.Note(var editor, _)) {
      String edit = editor == null ? "" : ", last edited by " + users.get(editor).displayName();
      blocks.add(new ExtrasBlock("Shared note" + edit, "", List.of()));
    }
    if (extras.call() != null) {
      List<String> names =
          extras.call().userIds().stream().map(user -> users.get(user).displayName()).toList();
      blocks.add(new ExtrasBlock("Call participants", "", names));
    }
    for (Link link : extras.links()) {
      String description = link.description();
      blocks.add(
          new ExtrasBlock(
              Objects.requireNonNullElse(link.title(), "Link"),
              link.url(),
              description == null ? List.of() : List.of(description)));
    }
    return blocks;
  }

  private static ExtrasBlock poll(Poll poll, MessageRecord record, ExportedUsers users) {
    List<String> totals = new ArrayList<>();
    for (int i = 0; i < poll.options().size(); i++) {
      Poll.Option option = poll.options().get(i);
      totals.add(total(option.text(), option.count(), record.voters(i), users));
    }
    String title =
        (poll.anonymous() ? "Anonymous poll" : "Poll")
            + (poll.multiple() ? ", multiple choice" : "")
            + (poll.closed() ? ", closed" : "");
    return new ExtrasBlock(title, "", totals);
  }

  private static ExtrasBlock request(MessageRequest request, Message message, ExportedUsers users) {
    boolean isTask = request.kind() == MessageRequest.Kind.TASK;
    Temporal due = request.dueDate() == null ? request.dueAt() : request.dueDate();
    String title =
        "%s from %s%s%s: %s"
            .formatted(
                isTask ? "Task" : "Approval request",
                users.get(request.requesterOf(message)).displayName(),
                isTask && request.needsAll() ? ", for each assignee" : "",
                due == null ? "" : ", due " + due,
                word(request.status()));
    List<String> responses = new ArrayList<>();
    for (MessageRequest.Assignee assignee : request.assignees()) {
      String time = assignee.respondedAt() == null ? "" : " (" + assignee.respondedAt() + ")";
      responses.add(
          users.get(assignee.userId()).displayName() + ": " + word(assignee.status()) + time);
    }
    return new ExtrasBlock(title, "", responses);
  }

  private static String word(MessageRequest.Status status) {
    return status.name().toLowerCase(Locale.ROOT);
  }

  private static String total(String label, long count, List<UserId> named, ExportedUsers users) {
    String names =
        named.stream()
            .map(user -> users.get(user).displayName())
            .collect(Collectors.joining(", ", " (", named.size() < count ? ", …)" : ")"));
    return label + ": " + count + (named.isEmpty() ? "" : names);
  }

  /** Returns a block quote. */
  String toMarkdown() {
    List<String> lines = new ArrayList<>();
    lines.add(escapeMarkdown(title));
    lines.add("");
    lines.addAll(body.lines().toList());
    items.forEach(item -> lines.add("- " + escapeMarkdown(item)));
    return "> " + String.join("\n> ", lines);
  }

  private static String escapeMarkdown(String text) {
    return MARKUP.matcher(text).replaceAll("\\\\$0").replace('\n', ' ').replace('\r', ' ');
  }

  String toHtml() {
    String list =
        items.stream()
            .map(item -> "<li>" + InlineHtml.escaped(item) + "</li>")
            .collect(Collectors.joining("", "<ul>", "</ul>"));
    return "<blockquote><p><b>%s</b></p>%s%s</blockquote>\n"
        .formatted(
            InlineHtml.escaped(title),
            SafeMarkdown.render(body, List.of()),
            items.isEmpty() ? "" : list);
  }
}
