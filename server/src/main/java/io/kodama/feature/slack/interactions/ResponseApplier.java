package io.kodama.feature.slack.interactions;

import io.kodama.core.api.RoomAccess;
import io.kodama.core.rest.ApiException;
import io.kodama.core.store.Right;
import io.kodama.core.store.RoomStore;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.feature.integrations.interactions.BotAccess;
import io.kodama.feature.integrations.interactions.EphemeralAddress;
import io.kodama.feature.integrations.interactions.EphemeralMessageService.Content;
import io.kodama.feature.integrations.interactions.InteractionHandler.Reply;
import io.kodama.feature.slack.messages.SlackMessageService;
import io.kodama.model.Room;
import io.kodama.model.UserId;

/**
 * Applies a bot's response to the room, with the bot's current rights and membership. Where the bot
 * cannot post, only the user of the interaction sees its responses. Methods block, and throw a
 * {@link SlackException} or an {@code ApiException} to reject the response.
 */
record ResponseApplier(
    RoomStore rooms,
    BotAccess access,
    SlackMessageService messages,
    SlackEphemeralMessages ephemeral) {

  /** Applies the acknowledgement of a command, and returns what its caller is shown. */
  Reply applyToCommand(Bot bot, ResponseTarget target, BotResponse response) {
    if (!response.hasContent()) {
      return Reply.NONE;
    }
    if (response.isInChannel() && access.mayPost(bot, requireRoom(bot, target).roomId())) {
      messages.post(bot.userId(), target.roomId(), response.message());
      return Reply.NONE;
    }
    Content content =
        ephemeral.parse(bot.userId(), target.roomId(), target.userId(), response.message());
    boolean showsBlocks = content.blocks() != null && bot.rights().contains(Right.WRITE);
    if (content.buttons().isEmpty() && !showsBlocks) {
      return new Reply(content.markdown());
    }
    EphemeralAddress sent =
        ephemeral.send(bot.userId(), requireRoom(bot, target), target.userId(), response.message());
    return new Reply(content.markdown(), sent.ephemeralId(), null);
  }

  /** Posts a message, or replaces or deletes the original. A command has no original. */
  void apply(Bot bot, ResponseTarget target, BotResponse response) {
    Room room = requireRoom(bot, target);
    if (response.deletesOriginal()) {
      if (response.hasContent()) {
        post(bot, room, target, response); // first, so that a rejected message keeps the original
      }
      deleteOriginal(bot.userId(), target);
    } else if (response.replacesOriginal() && target.seq() != null) {
      messages.replace(bot.userId(), target.roomId(), target.seq(), response.message());
    } else if (response.replacesOriginal() && target.ephemeral() != null) {
      ephemeral.replace(bot.userId(), room, target.ephemeral(), response.message());
    } else {
      post(bot, room, target, response);
    }
  }

  private void post(Bot bot, Room room, ResponseTarget target, BotResponse response) {
    if (response.isInChannel() && access.mayPost(bot, room.roomId())) {
      messages.post(bot.userId(), target.roomId(), response.message());
    } else {
      ephemeral.send(bot.userId(), room, target.userId(), response.message());
    }
  }

  private void deleteOriginal(UserId bot, ResponseTarget target) {
    if (target.seq() != null) {
      messages.delete(bot, target.roomId(), target.seq());
    } else if (target.ephemeral() != null) {
      ephemeral.remove(bot, target.ephemeral());
    }
  }

  /** Returns the room if the bot may still respond in it. */
  private Room requireRoom(Bot bot, ResponseTarget target) {
    if (!bot.rights().contains(Right.WRITE)) {
      throw ApiException.notAllowed("The bot does not have the write right.");
    }
    return rooms
        .find(target.roomId())
        .filter(room -> access.mayInteract(bot, room.roomId(), target.userId()))
        .orElseThrow(RoomAccess::notFound);
  }
}
