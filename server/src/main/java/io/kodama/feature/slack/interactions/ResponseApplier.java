package io.kodama.feature.slack.interactions;

import io.kodama.core.api.RoomAccess;
import io.kodama.core.rest.ApiException;
import io.kodama.core.store.Right;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.feature.integrations.interactions.EphemeralAddress;
import io.kodama.feature.integrations.interactions.EphemeralMessageService.Content;
import io.kodama.feature.integrations.interactions.InteractionHandler.Reply;
import io.kodama.feature.slack.messages.SlackMessageService;

/**
 * Applies a bot's response to the room, with the bot's current rights and membership. Methods
 * block, and throw a {@link SlackException} or an {@code ApiException} to reject the response.
 */
record ResponseApplier(
    RoomAccess access, SlackMessageService messages, SlackEphemeralMessages ephemeral) {

  /** Applies the acknowledgement of a command, and returns what its caller is shown. */
  Reply applyToCommand(Bot bot, ResponseTarget target, BotResponse response) {
    if (!response.hasContent()) {
      return Reply.NONE;
    }
    if (response.isInChannel()) {
      post(requireWriter(bot, target), target, response);
      return Reply.NONE;
    }
    Content content = ephemeral.parse(bot.userId(), response.message());
    if (content.buttons().isEmpty()) {
      return new Reply(content.markdown());
    }
    EphemeralAddress sent =
        ephemeral.send(requireWriter(bot, target), target.userId(), response.message());
    return new Reply(content.markdown(), sent.ephemeralId(), null);
  }

  /** Posts a message, or replaces or deletes the original. A command has no original. */
  void apply(Bot bot, ResponseTarget target, BotResponse response) {
    Membership member = requireWriter(bot, target);
    if (response.deletesOriginal()) {
      if (response.hasContent()) {
        post(member, target, response); // first, so that a rejected message keeps the original
      }
      deleteOriginal(member, target);
    } else if (response.replacesOriginal() && target.seq() != null) {
      messages.replace(bot.userId(), target.roomId(), target.seq(), response.message());
    } else if (response.replacesOriginal() && target.ephemeral() != null) {
      ephemeral.replace(member, target.ephemeral(), response.message());
    } else {
      post(member, target, response);
    }
  }

  private void post(Membership bot, ResponseTarget target, BotResponse response) {
    if (response.isInChannel()) {
      messages.post(bot.userId(), target.roomId(), response.message());
    } else {
      ephemeral.send(bot, target.userId(), response.message());
    }
  }

  private void deleteOriginal(Membership bot, ResponseTarget target) {
    if (target.seq() != null) {
      messages.delete(bot.userId(), target.roomId(), target.seq());
    } else if (target.ephemeral() != null) {
      ephemeral.remove(bot, target.ephemeral());
    }
  }

  private Membership requireWriter(Bot bot, ResponseTarget target) {
    if (!bot.rights().contains(Right.WRITE)) {
      throw ApiException.notAllowed("The bot does not have the write right.");
    }
    return access.requireMember(target.roomId(), bot.userId());
  }
}
