package io.kodama.core.protocol;

import io.kodama.core.store.MessageSize;
import io.kodama.model.Message;
import java.util.List;

/**
 * Limits a page of messages by size, regardless of the requested count. A page always includes at
 * least one message.
 */
public final class MessagePageLimit {

  /** The maximum size of a response. */
  public static final int MAX_BYTES = 256 * 1024;

  private MessagePageLimit() {}

  /** Returns as many of the first messages as fit. */
  public static List<Message> first(List<Message> messages, int maxBytes) {
    int fitting = 0;
    for (long bytes = 0; fitting < messages.size(); fitting++) {
      bytes += MessageSize.forClient(messages.get(fitting));
      if (bytes > maxBytes && fitting > 0) {
        break;
      }
    }
    return messages.subList(0, fitting);
  }

  /** Returns as many of the last messages as fit. */
  public static List<Message> last(List<Message> messages, int maxBytes) {
    return first(messages.reversed(), maxBytes).reversed();
  }
}
