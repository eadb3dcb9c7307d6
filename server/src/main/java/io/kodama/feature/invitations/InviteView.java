package io.kodama.feature.invitations;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.feature.invitations.InviteStore.Invite;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An invitation in a response. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record InviteView(
    String inviteId,
    @Nullable String code,
    @Nullable String url,
    UserId userId,
    Instant createdAt,
    Instant expiresAt,
    @Nullable Integer usesLeft,
    List<RoomId> roomIds,
    @Nullable String sentTo,
    @Nullable String undeliverable,
    @JsonUnwrapped GuestTerms guestTerms) {

  public static InviteView of(Invite invite, @Nullable String code, @Nullable String url) {
    return new InviteView(
        Long.toString(invite.id()),
        code,
        url,
        invite.userId(),
        invite.createdAt(),
        invite.expiresAt(),
        invite.usesLeft(),
        invite.roomIds(),
        invite.email(),
        invite.undeliverable(),
        invite.guestTerms());
  }
}
