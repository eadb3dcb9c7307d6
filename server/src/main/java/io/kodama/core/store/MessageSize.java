package io.kodama.core.store;

import io.kodama.model.Attachment;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.Poll;
import org.jspecify.annotations.Nullable;

/** Estimates the size of a message as JSON, in bytes, from its text plus a fixed overhead. */
public final class MessageSize {
  private static final int MESSAGE_OVERHEAD_BYTES = 300;
  private static final int REACTION_BYTES = 100;
  private static final int MENTION_BYTES = 60;
  private static final int BUTTON_BYTES = 200;
  private static final int EXTRA_ITEM_BYTES = 200;
  private static final int USER_ID_BYTES = 22;

  private static final int ESCAPE_BYTES = 6;

  private MessageSize() {}

  /** Includes {@link MessageExtras#source}. */
  public static int of(Message message) {
    return forClient(message) + size(message.extras().source());
  }

  public static int forClient(Message message) {
    return MESSAGE_OVERHEAD_BYTES
        + REACTION_BYTES * message.revision().reactions().size()
        + MENTION_BYTES * (message.mentions().size() + message.extras().groupMentions().size())
        + BUTTON_BYTES * message.buttons().size()
        + EXTRA_ITEM_BYTES * message.files().size()
        + size(message.content())
        + (message.extras().isEmpty() ? 0 : size(message.extras()));
  }

  private static int size(MessageExtras extras) {
    int bytes = size(extras.blocks()) + size(extras.data());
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
      if (c < ' ') {
        bytes += c == '\n' ? 2 : ESCAPE_BYTES;
      } else {
        bytes += c < 0x80 ? 1 : c < 0x800 || Character.isSurrogate(c) ? 2 : 3;
      }
    }
    return bytes;
  }
}
