package io.kodama.feature.integrations.interactions;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.store.Viewer;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.feature.integrations.bots.BotStore.Command;
import io.kodama.feature.integrations.interactions.EphemeralMessageService.Press;
import io.kodama.model.Button;
import io.kodama.model.Message;
import org.jspecify.annotations.Nullable;

/**
 * Passes interactions to the bots of one protocol, and applies their responses. Methods block until
 * the bot responds, and throw an {@code ApiException} if it fails.
 */
public interface InteractionHandler {

  /**
   * @param text shown only to the caller
   * @param ephemeralId not null if the text was also sent as an ephemeral message, with buttons or
   *     blocks
   * @param confirmation not null if the bot was not called, because the user must confirm first
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Reply(
      @Nullable String text,
      @Nullable String ephemeralId,
      @Nullable ButtonConfirmation confirmation) {

    public static final Reply NONE = new Reply(null);

    public Reply(@Nullable String text) {
      this(text, null, null);
    }

    /** The texts of a confirmation are part of the stored message. */
    public Reply restrictedTo(Viewer viewer) {
      return confirmation == null || viewer.mayRead()
          ? this
          : new Reply(
              text, ephemeralId, new ButtonConfirmation("", "", "", "", confirmation.danger()));
    }
  }

  /**
   * @param text the text after the command name
   */
  Reply runCommand(Interaction interaction, Bot bot, Command command, String text);

  Reply pressButton(Interaction interaction, Bot bot, Message message, Button button);

  Reply pressEphemeralButton(Interaction interaction, Press press);
}
