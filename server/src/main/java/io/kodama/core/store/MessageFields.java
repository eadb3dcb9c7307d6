package io.kodama.core.store;

import io.kodama.model.Message;
import io.kodama.model.MessageExtras;

/**
 * The parts of a message that a read loads. Only a message with {@link #ALL} may be stored again.
 */
public enum MessageFields {
  ALL,
  /** Everything that clients receive, which excludes {@link MessageExtras#source}. */
  CLIENT,
  /** No text, mentions or extras. */
  METADATA;

  /** Returns the message without the other parts. */
  public Message select(Message message) {
    return switch (this) {
      case ALL -> message;
      case CLIENT -> message.with(message.extras().withSource(null));
      case METADATA -> message.metadata();
    };
  }
}
