package io.kodama.core.store;

import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.UserId;

/**
 * The caller that receives stored content. A user id is not enough, because API keys and issued
 * tokens act for a user but see less. Only the code that authenticates a caller creates one.
 *
 * @param mayRead false for an API key or a bot without the read right
 */
public record Viewer(UserId userId, Credential credential, boolean mayRead) {

  /** Replaces a required text that the viewer may not read. */
  public static final String WITHHELD = "…";

  /**
   * Restricts a message for a bot. Without the read right, only what the bot wrote itself remains.
   */
  public Message restrict(Message message) {
    if (mayRead) {
      return message;
    }
    if (!message.userId().equals(userId)) {
      return message.withOnlyText(WITHHELD);
    }
    MessageExtras extras = message.extras();
    boolean hasOwnText = !extras.ownText(message.content()).isEmpty();
    Message own = message.withOnlyText(hasOwnText ? message.content() : WITHHELD);
    return own.with(message.placement(), message.mentions())
        .with(message.files())
        .withButtons(message.buttons())
        .with(
            own.extras()
                .withGroupMentions(extras.groupMentions())
                .withSource(extras.source())
                .withBlocks(extras.blocks()));
  }
}
