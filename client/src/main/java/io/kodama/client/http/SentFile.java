package io.kodama.client.http;

import io.kodama.client.frame.Attachment;
import java.time.Instant;

/**
 * A file in a room's file list.
 *
 * @param seq the message that it is attached to
 * @param userId the uploader
 */
public record SentFile(Attachment file, long seq, String userId, Instant timestamp) {}
