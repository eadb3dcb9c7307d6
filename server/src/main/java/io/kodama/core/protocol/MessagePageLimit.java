package io.kodama.core.protocol;

import io.kodama.model.Attachment;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.Poll;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Limits a page of messages by size, regardless of the requested count. A page always includes at
 * least one message. Sizes are estimated from the text plus a fixed overhead.
 */
public final class MessagePageLimit {

  /** The maximum size of a response. */
  public static final int MAX_BYTES = 256 * 1024;

  private static final int MESSAGE_OVERHEAD_BYTES = 300;
  private static final int REACTION_BYTES = 100;
  private static final int MENTION_BYTES = 60;
  private static final int BUTTON_BYTES = 200;
  private static final int EXTRA_ITEM_BYTES = 200;
  private static final int USER_ID_BYTES = 22;

  private MessagePageLimit() {}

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
    return MESSAGE_OVERHEAD_BYTES
        + REACTION_BYTES * message.revision().reactions().size()
        + MENTION_BYTES * (message.mentions().size() + message.extras().groupMentions().size())
        + BUTTON_BYTES * message.buttons().size()
        + size(message.content())
        + (message.extras().isEmpty() ? 0 : size(message.extras()));
  }

  private static int size(MessageExtras extras) {
    int bytes = 0;
    if (extras.poll() != null) {
      for (Poll.Option option : extras.poll().options()) {
        bytes += EXTRA_ITEM_BYTES + size(option.text());
      }
    }
    if (extras.forwarded() != null) {
      bytes += EXTRA_ITEM_BYTES + size(extras.forwarded().content());
      for (Attachment file : extras.forwarded().files()) {
        bytes += EXTRA_ITEM_BYTES + size(file.name());
      }
    }
    if (extras.call() != null) {
      bytes += EXTRA_ITEM_BYTES + USER_ID_BYTES * extras.call().userIds().size();
    }
    for (MessageExtras.Link link : extras.links()) {
      bytes +=
          EXTRA_ITEM_BYTES
              + size(link.url())
              + size(link.title())
              + size(link.description())
              + size(link.site());
    }
    return bytes;
  }

  private static int size(@Nullable String content) {
    if (content == null) {
      return 0;
    }
    int bytes = 0;
    for (int i = 0; i < content.length(); i++) {
      char c = content.charAt(i);
      bytes += c < 0x80 ? 1 : c < 0x800 || Character.isSurrogate(c) ? 2 : 3;
    }
    return bytes;
  }
}
