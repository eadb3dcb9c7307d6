package io.kodama.core.store;

import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.UserId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One step in the life of a task, an approval, a confirmation request or a shared note.
 *
 * @param before null if the message is new
 * @param actor the user who sent or changed the message, or on whose behalf the server changed it
 * @param isImported whether an import stores the message, which must notify no user
 */
public record MessageTransition(
    @Nullable Message before, Message after, UserId actor, Instant at, boolean isImported) {

  public MessageTransition(@Nullable Message before, Message after, UserId actor, Instant at) {
    this(before, after, actor, at, false);
  }

  /** Returns whether the changes of this message are published. */
  public static boolean isTracked(Message message) {
    MessageExtras extras = message.extras();
    return extras.request() != null || extras.confirmations() != null || extras.note() != null;
  }
}
