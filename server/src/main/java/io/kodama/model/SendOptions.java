package io.kodama.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The poll, confirmation request and forward that a sender adds to a message. Not yet validated.
 */
public record SendOptions(@Nullable Poll poll, boolean confirm, @Nullable ForwardSource forward) {
  public static final SendOptions NONE = new SendOptions(null, false, null);

  /** The message to forward. */
  public record ForwardSource(RoomId roomId, long seq) {}

  /** Returns the texts of the poll's options. */
  public List<String> texts() {
    return poll == null ? List.of() : poll.options().stream().map(Poll.Option::text).toList();
  }

  /** Returns the extras of the new message, without the forward, which needs the store. */
  public MessageExtras toExtras() {
    return poll == null && !confirm
        ? MessageExtras.NONE
        : MessageExtras.NONE
            .withPoll(poll)
            .withConfirmations(confirm ? MessageExtras.Confirmations.REQUESTED : null);
  }
}
