package io.kodama.client.frame;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A bot's message to this user only. The server does not store it.
 *
 * @param ephemeralId a later message with the same ID replaces this one, or removes it if its
 *     content is empty
 * @param userId the bot
 * @param buttonToken identifies the message in a button press; null without buttons
 */
public record EphemeralMessage(
    String roomId,
    String ephemeralId,
    String userId,
    String content,
    Instant timestamp,
    @Nullable Long threadSeq,
    List<Button> buttons,
    @Nullable String buttonToken) {

  public EphemeralMessage {
    buttons = List.copyOf(buttons);
  }
}
