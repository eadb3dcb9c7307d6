package io.kodama.client.http;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A reported message in the moderation queue.
 *
 * @param content the text when it was reported; a dash after retention or erasure of the author's
 *     messages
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
    Instant createdAt) {}
