package io.kodama.feature.saved;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.core.store.ListedMessage;
import io.kodama.model.Message;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An entry in a user's list of saved messages.
 *
 * @param remindAt the time of the pending reminder
 * @param remindedAt the time of the last reminder, until the user dismisses it
 */
public record SavedMessage(
    ListedMessage listed, @Nullable Instant remindAt, @Nullable Instant remindedAt) {

  /** The JSON form: a message with its reminder and its position in the list. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record View(
      @JsonUnwrapped Message message,
      @Nullable Instant remindAt,
      @Nullable Instant remindedAt,
      long position) {}

  public Message message() {
    return listed.message();
  }

  View view(Message message) {
    return new View(message, remindAt, remindedAt, listed.position());
  }
}
