package io.kodama.bench.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Verifies every message of a history page against the expected history. Not thread-safe. */
public final class PageCheck {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int MOST_PROBLEMS = 20;

  private final LongHistory history;
  private final int limit;
  private final List<String> problems = new ArrayList<>();
  private long messages;

  public PageCheck(LongHistory history, int limit) {
    this.history = history;
    this.limit = limit;
  }

  /**
   * Verifies one page.
   *
   * @param beforeSeq the requested {@code before_seq}, or null for the newest page
   */
  public void check(byte[] body, @Nullable Long beforeSeq) throws IOException {
    JsonNode page = JSON.readTree(body);
    long end = beforeSeq == null ? history.largeRoomMessages() + 1 : beforeSeq;
    long seq = Math.max(1, end - limit);
    boolean more = seq > 1;
    for (JsonNode message : page.path("messages")) {
      boolean right =
          message.path("seq").asLong() == seq
              && message.path("room_id").asText().equals(String.valueOf(history.largeRoom()))
              && message.path("message_id").asLong() == history.messageId(seq)
              && message.path("content").asText().length() == history.contentChars();
      if (!right) {
        problem("the page before %d has at %d: %s".formatted(end, seq, message));
        return;
      }
      seq++;
      messages++;
    }
    if (seq != end || page.path("has_more").asBoolean() != more) {
      problem("the page before %d ends at %d".formatted(end, seq - 1));
    }
  }

  private void problem(String what) {
    if (problems.size() < MOST_PROBLEMS) {
      problems.add(what);
    }
  }

  /** Returns the number of messages that were read and matched the expected history. */
  public long messages() {
    return messages;
  }

  public List<String> problems() {
    return List.copyOf(problems);
  }
}
