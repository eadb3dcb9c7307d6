package io.kodama.feature.slack.interactions;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.api.CoreStores;
import io.kodama.core.rest.ApiException;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.feature.integrations.bots.BotStore.Command;
import io.kodama.feature.integrations.interactions.BotCalls;
import io.kodama.feature.integrations.interactions.ControlAction;
import io.kodama.feature.integrations.interactions.EphemeralAddress;
import io.kodama.feature.integrations.interactions.EphemeralMessageService.Press;
import io.kodama.feature.integrations.interactions.Interaction;
import io.kodama.feature.integrations.interactions.InteractionHandler;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.feature.slack.api.SlackTimestamps;
import io.kodama.feature.slack.messages.MrkdwnWriter;
import io.kodama.feature.slack.messages.SlackMessageJson;
import io.kodama.model.Button;
import io.kodama.model.Message;
import io.kodama.platform.slack.SlackButton;
import io.kodama.platform.slack.SlackControl;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Sends slash commands and the actions of messages to Slack bots, and applies their
 * acknowledgements.
 */
record SlackInteractionHandler(
    CoreStores stores, SlackInteractions interactions, ResponseApplier responses)
    implements InteractionHandler {

  /** The message whose control a user has used. */
  record Origin(
      Interaction interaction,
      Bot bot,
      ResponseTarget target,
      InteractionPayloads.Container container) {}

  @Override
  public Reply runCommand(Interaction interaction, Bot bot, Command command, String text) {
    ResponseTarget target = ResponseTarget.of(interaction, null, null);
    String sent =
        bot.features().shouldEscape(command.name())
            ? new MrkdwnWriter(stores, target.userId()).escapeNames(text)
            : text;
    ObjectNode payload =
        interactions
            .payloads(interaction, bot.userId())
            .command(interactions.channel(interaction, bot.userId(), target), command.name(), sent);
    String ack = interactions.callCommand(bot.userId(), target.userId(), payload);
    return handleAcknowledgement(ack, response -> responses.applyToCommand(bot, target, response));
  }

  @Override
  public Reply pressButton(Interaction interaction, Bot bot, Message message, Button button) {
    ButtonAction pressed =
        SlackButton.findPressed(
                MessageControls.parse(message.extras().source()).source(), button.id())
            .map(ButtonAction::of)
            .orElseGet(() -> ButtonAction.of(button));
    return press(origin(interaction, bot, message), MessageControls.of(message), pressed);
  }

  @Override
  public Reply pressEphemeralButton(Interaction interaction, Press press) {
    ButtonAction pressed =
        press.data() == null ? ButtonAction.of(press.button()) : ButtonAction.decode(press.data());
    return press(
        origin(interaction, press.bot(), press.message()),
        MessageControls.decode(press.controls()),
        pressed);
  }

  Origin origin(Interaction interaction, Bot bot, Message message) {
    ObjectNode json =
        new SlackMessageJson(stores, interaction.baseUrl(), bot.viewer()).toJson(message);
    return new Origin(
        interaction,
        bot,
        ResponseTarget.of(interaction, message.seq(), null),
        new InteractionPayloads.Container(
            json.path("ts").asText(), json.path("thread_ts").textValue(), json));
  }

  Origin origin(Interaction interaction, Bot bot, EphemeralAddress message) {
    String threadTs =
        message.threadSeq() == null
            ? null
            : new SlackTimestamps(stores).of(message.roomId(), message.threadSeq());
    return new Origin(
        interaction,
        bot,
        ResponseTarget.of(interaction, null, message),
        new InteractionPayloads.Container(SlackEphemeralMessages.ts(message), threadTs, null));
  }

  private Reply press(Origin origin, MessageControls message, ButtonAction button) {
    if (origin.interaction().asksConfirmation() && button.hasConfirmation()) {
      return new Reply(
          null, null, button.confirmation(origin.bot().userId(), responses.ephemeral().parser()));
    }
    Map<String, SlackControl> controls = new LinkedHashMap<>(message.byId());
    SlackControl control =
        controls.values().stream().filter(button::matches).findFirst().orElseGet(button::toControl);
    controls.put(control.id(), control);
    return act(origin, controls, new ControlAction(control.id(), null, null, null));
  }

  /** Checks an action against the controls of its message, and sends it. */
  Reply act(Origin origin, Map<String, SlackControl> controls, ControlAction action) {
    Bot bot = origin.bot();
    ResponseTarget target = origin.target();
    ControlValues values = interactions.values(target.userId(), controls);
    SlackControl control = values.requireControl(action);
    ObjectNode payload =
        interactions
            .payloads(origin.interaction(), bot.userId())
            .action(
                interactions.channel(origin.interaction(), bot.userId(), target),
                origin.container(),
                control,
                values.action(action),
                values.stateAfter(action));
    String ack = interactions.call(bot.userId(), target.userId(), payload);
    if (!control.isLegacy()) {
      return Reply.NONE; // the acknowledgement of block_actions carries no message
    }
    return handleAcknowledgement(
        ack,
        response -> {
          if (response.hasContent() || response.deletesOriginal()) {
            responses.apply(bot, target, response);
          }
          return Reply.NONE;
        });
  }

  /** Reports a rejected acknowledgement as a failure of the bot, not of the user. */
  private static Reply handleAcknowledgement(String body, Function<BotResponse, Reply> apply) {
    try {
      return apply.apply(BotResponse.ofAcknowledgement(body));
    } catch (SlackException e) {
      throw BotCalls.botError("The bot's response could not be applied: " + e.error());
    } catch (ApiException e) {
      throw BotCalls.asBotFailure(e);
    }
  }
}
