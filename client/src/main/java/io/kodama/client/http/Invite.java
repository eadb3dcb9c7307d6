package io.kodama.client.http;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An invitation as shown to its creator.
 *
 * @param code the secret code; like {@code url}, present only in the creation response
 * @param url the web app page that accepts the code
 * @param userId the inviting user
 * @param usesLeft the remaining uses, or null if unlimited
 */
public record Invite(
    String inviteId,
    @Nullable String code,
    @Nullable String url,
    String userId,
    Instant createdAt,
    Instant expiresAt,
    @Nullable Integer usesLeft,
    List<String> roomIds) {

  /** Omits the code to keep it out of logs. */
  @Override
  public String toString() {
    return "Invite[" + inviteId + "]";
  }
}
