package io.kodama.core.protocol;

import io.kodama.model.Message;
import java.util.List;

/**
 * Limits a page of messages by size, regardless of the requested count. A page always includes at
 * least one message. Sizes are estimated from the text plus a fixed overhead.
 */
public final class PageSize {

  /** The maximum size of a response. */
  public static final int MAX_BYTES = 256 * 1024;

  private static final int AROUND = 300;
  private static final int AROUND_REACTION = 100;
  private static final int A_MENTION = 60;
  private static final int A_BUTTON = 200;

  private PageSize() {}

  /** Returns as many of the first messages as fit. */
  public static List<Message> first(List<Message> messages, int maxBytes) {
    int fitting = 0;
    for (long bytes = 0; fitting < messages.size(); fitting++) {
      bytes += size(messages.get(fitting));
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

  private static int size(Message message) {
    String content = message.content();
    int bytes =
        AROUND
            + AROUND_REACTION * message.revision().reactions().size()
            + A_MENTION * message.mentions().size()
            + A_BUTTON * message.buttons().size();
    for (int i = 0; i < content.length(); i++) {
      char c = content.charAt(i);
      bytes += c < 0x80 ? 1 : c < 0x800 || Character.isSurrogate(c) ? 2 : 3;
    }
    return bytes;
  }
}
