package io.kodama.bench.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Verifies every message of a history page against the expected history. Not thread-safe. */
public final class HistoryPageVerifier {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int MAX_PROBLEMS = 20;

  private final SyntheticHistory history;
  private final int limit;
  private final List<String> problems = new ArrayList<>();
  private long messages;

  public HistoryPageVerifier(SyntheticHistory history, int limit) {
    this.history = history;
    this.limit = limit;
  }

  /**
   * Verifies one page.
   *
   * @param beforeSeq the requested {@code before_seq}, or null for the newest page
   */
  public void verify(byte[] body, @Nullable Long beforeSeq) throws IOException {
    JsonNode page = JSON.readTree(body);
    long end = beforeSeq == null ? history.largeRoomMessages() + 1 : beforeSeq;
    long seq = Math.max(1, end - limit);
    boolean more = seq > 1;
    for (JsonNode message : page.path("messages")) {
      boolean matches =
          message.path("seq").asLong() == seq
              && message.path("room_id").asText().equals(String.valueOf(history.largeRoom()))
              && message.path("message_id").asLong() == history.messageId(seq)
              && message.path("content").asText().length() == history.contentChars();
      if (!matches) {
        addProblem(
            "the page before seq %d has a wrong message at %d: %s".formatted(end, seq, message));
        return;
      }
      seq++;
      messages++;
    }
    if (seq != end || page.path("has_more").asBoolean() != more) {
      addProblem("the page before seq %d ends at %d".formatted(end, seq - 1));
    }
  }

  private void addProblem(String description) {
    if (problems.size() < MAX_PROBLEMS) {
      problems.add(description);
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
