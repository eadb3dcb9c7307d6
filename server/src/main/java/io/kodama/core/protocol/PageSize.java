package io.kodama.core.protocol;

import io.kodama.model.Message;
import java.util.List;

/**
 * Where an answer with many messages ends, whatever number was asked for. It always has one. Sizes
 * are those of the texts, with an allowance for what stands around them.
 */
public final class PageSize {

  /** Most bytes of an answer. */
  public static final int MAX_BYTES = 256 * 1024;

  private static final int AROUND = 300;
  private static final int AROUND_REACTION = 100;
  private static final int A_MENTION = 60;
  private static final int A_BUTTON = 200;

  private PageSize() {}

  /** The first of some messages, as many as fit. */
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

  /** The last of some messages, as many as fit. */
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
