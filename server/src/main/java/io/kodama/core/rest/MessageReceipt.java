package io.kodama.core.rest;

import com.fasterxml.jackson.core.JsonGenerator;
import io.kodama.core.protocol.MessageJson;
import io.kodama.core.store.Viewer;
import io.kodama.model.Message;
import java.io.IOException;

/** The only form in which a response to a caller without the read right can contain a message. */
public final class MessageReceipt {

  private final Message message;

  private MessageReceipt(Message message) {
    this.message = message;
  }

  /** Returns the message's metadata with the text of the request, which may be empty. */
  public static MessageReceipt of(Message message, String sentText) {
    return new MessageReceipt(
        message.withOnlyText(sentText.isEmpty() ? Viewer.WITHHELD : sentText));
  }

  /** Returns as much of a message as {@link Viewer#restrict} allows. */
  public static MessageReceipt forBot(Viewer bot, Message message) {
    return new MessageReceipt(bot.restrict(message));
  }

  void write(JsonGenerator json) throws IOException {
    MessageJson.write(json, message);
  }
}
