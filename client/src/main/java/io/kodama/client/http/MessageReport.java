package io.kodama.client.http;

import io.kodama.client.frame.Post;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A reported message in the moderation queue.
 *
 * @param content the text when it was reported; a dash after retention or erasure of the author's
 *     messages
 * @param message the whole message at that time; null if it is erased or was reported with 0.3.0
 * @param responses its reactions, confirmations and named votes; null if there are none
 */
public record MessageReport(
    String reportId,
    String roomId,
    @Nullable String roomName,
    long seq,
    String content,
    String authorId,
    String reporterId,
    String reason,
    ReportState state,
    Instant createdAt,
    @Nullable Post message,
    @Nullable List<Response> responses) {

  /** Creates a report that has only the text of its message. */
  public MessageReport(
      String reportId,
      String roomId,
      @Nullable String roomName,
      long seq,
      String content,
      String authorId,
      String reporterId,
      String reason,
      ReportState state,
      Instant createdAt) {
    this(
        reportId,
        roomId,
        roomName,
        seq,
        content,
        authorId,
        reporterId,
        reason,
        state,
        createdAt,
        null,
        null);
  }

  /**
   * One user's response to a message.
   *
   * @param type {@code reaction}, {@code vote} or {@code confirmation}
   * @param options the options of a vote, numbered from 0
   */
  public record Response(
      String userId, String type, @Nullable String reaction, @Nullable List<Integer> options) {}
}
