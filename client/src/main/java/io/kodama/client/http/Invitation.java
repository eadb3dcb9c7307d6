package io.kodama.client.http;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An invitation as shown to a user who has its code.
 *
 * @param name the server's name
 * @param invitedBy the inviter's display name
 */
public record Invitation(
    String name, String invitedBy, List<InvitedRoom> rooms, Instant expiresAt) {

  /** A room that the invited user joins. */
  public record InvitedRoom(String roomId, @Nullable String name) {}
}
