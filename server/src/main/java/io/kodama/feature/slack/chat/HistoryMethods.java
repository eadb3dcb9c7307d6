package io.kodama.feature.slack.chat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.store.MessageSelection;
import io.kodama.core.store.Right;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.api.SlackMethod;
import io.kodama.feature.slack.api.SlackMethods;
import io.kodama.feature.slack.api.SlackRequest;
import io.kodama.feature.slack.api.SlackTs;
import io.kodama.model.Message;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Pages through the messages of a room or a thread. */
public record HistoryMethods(ChatContext context) implements SlackMethods {
  private static final int MAX_LIMIT = 1_000;
  private static final int DEFAULT_HISTORY_LIMIT = 100;

  @Override
  public List<SlackMethod> methods() {
    return List.of(
        SlackMethod.of("conversations.history", Right.READ, this::history),
        SlackMethod.of("conversations.replies", Right.READ, this::replies));
  }

  /** Each page lists the newest message first. With only {@code oldest}, paging starts there. */
  private ObjectNode history(SlackRequest request) {
    int limit = request.limit(MAX_LIMIT, DEFAULT_HISTORY_LIMIT);
    boolean forward = bound(request, "oldest") != null && bound(request, "latest") == null;
    HistoryReader reader = reader(request);
    HistoryWindow window = window(request, reader, forward);
    HistoryReader.Page page = reader.read(new MessageSelection.InRoom(), window, limit);
    return respond(
        request, window.forward() ? page.messages().reversed() : page.messages(), page.cursor());
  }

  /**
   * The first page starts with the requested message, whatever the bounds. A reply has no replies.
   */
  private ObjectNode replies(SlackRequest request) {
    int limit = request.limit(MAX_LIMIT, MAX_LIMIT);
    String ts = request.requiredText("ts");
    HistoryReader reader = reader(request);
    HistoryWindow window = window(request, reader, true);
    if (SlackTs.isGreeting(reader.member().room(), ts)) {
      // Bolt stores the context of a thread in the bot's first message.
      HistoryReader.Page page = reader.read(new MessageSelection.InRoom(), window, limit);
      return respond(request, page.messages(), page.cursor());
    }
    Message root =
        context
            .timestamps()
            .find(reader.member().room(), ts)
            .filter(HistoryReader::isListed)
            .orElseThrow(() -> new SlackException("thread_not_found"));
    List<Message> messages = new ArrayList<>();
    if (request.cursor() == null) {
      messages.add(root);
    }
    if (root.revision().replies() == null) {
      return respond(request, messages, null);
    }
    int remaining = window.contains(root) ? limit - messages.size() : limit;
    HistoryReader.Page page =
        reader.read(new MessageSelection.InThread(root.seq()), window, remaining);
    messages.addAll(page.messages());
    return respond(request, messages, page.cursor());
  }

  private HistoryReader reader(SlackRequest request) {
    return new HistoryReader(
        context.core().stores().messages(), context.timestamps(), context.requireMember(request));
  }

  private static HistoryWindow window(SlackRequest request, HistoryReader reader, boolean forward) {
    String cursor = request.cursor();
    if (cursor != null) {
      return HistoryWindow.parse(cursor);
    }
    SlackTs oldest = bound(request, "oldest");
    SlackTs latest = bound(request, "latest");
    boolean inclusive = request.flag("inclusive");
    return new HistoryWindow(
        oldest == null ? 0 : reader.lastSeqBefore(oldest, !inclusive),
        latest == null ? HistoryWindow.OPEN_END : reader.lastSeqBefore(latest, inclusive) + 1,
        forward);
  }

  /** Returns null for no bound, which can also be written as {@code 0} or {@code latest=now}. */
  private static @Nullable SlackTs bound(SlackRequest request, String name) {
    String text = request.text(name);
    if (text == null || (name.equals("latest") && text.equals("now"))) {
      return null;
    }
    SlackTs bound = SlackTs.parse(text).orElseThrow(() -> new SlackException("invalid_ts_" + name));
    return bound.toInstant().equals(Instant.EPOCH) ? null : bound;
  }

  private ObjectNode respond(
      SlackRequest request, List<Message> messages, @Nullable String cursor) {
    ObjectNode response = SlackJson.ok().put("has_more", cursor != null);
    response.putArray("messages").addAll(context.json(request).toJson(messages));
    return SlackJson.withCursor(response, cursor);
  }
}
