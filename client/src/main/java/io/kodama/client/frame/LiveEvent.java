package io.kodama.client.frame;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A live event in a room: either transient or a retained value.
 *
 * @param name the event name; the server sends {@code watchers}, whose data is the number of
 *     watching connections
 * @param data the sender's JSON, without insignificant whitespace
 * @param userId the sender, or null for the application's backend or the server
 * @param from the {@code sessionId} of the sender's connection; null whenever {@code userId} is
 * @param timestamp null for {@code watchers}
 * @param missed the number of events dropped before this one because this client reads too slowly
 */
public record LiveEvent(
    String roomId,
    String name,
    String data,
    @Nullable Keep keep,
    @Nullable String userId,
    @Nullable String from,
    @Nullable Instant timestamp,
    long missed) {

  /** Returns whether this event removes a retained value. */
  public boolean isGone() {
    return data.equals("null");
  }
}
