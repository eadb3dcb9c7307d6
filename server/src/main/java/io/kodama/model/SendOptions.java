package io.kodama.model;

import io.kodama.model.MessageExtras.StreamState;
import org.jspecify.annotations.Nullable;

/**
 * The poll, confirmation request and forward that a sender adds to a message. Not yet validated.
 *
 * @param preset the application data, task, approval or note, and extras that the server sets on
 *     the sender's behalf
 */
public record SendOptions(
    @Nullable Poll poll, boolean confirm, @Nullable ForwardSource forward, MessageExtras preset) {
  public static final SendOptions NONE = new SendOptions(null, false, null);

  /** The options of the placeholder of a streamed answer. */
  public static final SendOptions STREAMING =
      of(MessageExtras.NONE.withStream(new StreamState.Open()));

  public SendOptions(@Nullable Poll poll, boolean confirm, @Nullable ForwardSource forward) {
    this(poll, confirm, forward, MessageExtras.NONE);
  }

  public static SendOptions of(MessageExtras preset) {
    return new SendOptions(null, false, null, preset);
  }

  /** The message to forward. */
  public record ForwardSource(RoomId roomId, long seq) {}

  /** Returns the extras of the new message, without the forward, which needs the store. */
  public MessageExtras toExtras() {
    return poll == null && !confirm
        ? preset
        : preset
            .withPoll(poll)
            .withConfirmations(confirm ? MessageExtras.Confirmations.REQUESTED : null);
  }
}
