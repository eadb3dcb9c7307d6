package io.kodama.feature.slack.interactions;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.auth.StateSigner;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.rest.ApiException;
import io.kodama.feature.integrations.IntegrationsFeature;
import io.kodama.feature.integrations.bots.BotProtocol;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.feature.integrations.bots.BotStore.Command;
import io.kodama.feature.integrations.interactions.BotCalls;
import io.kodama.feature.integrations.interactions.BotTickets;
import io.kodama.feature.integrations.interactions.EphemeralAddress;
import io.kodama.feature.integrations.interactions.EphemeralMessageService.Press;
import io.kodama.feature.integrations.interactions.Interaction;
import io.kodama.feature.integrations.interactions.InteractionHandler;
import io.kodama.feature.slack.api.SlackChannels;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.feature.slack.api.SlackMethods;
import io.kodama.feature.slack.api.SlackTimestamps;
import io.kodama.feature.slack.events.SlackBotCaller;
import io.kodama.feature.slack.events.SlackEvents;
import io.kodama.feature.slack.messages.SlackContentParser;
import io.kodama.feature.slack.messages.SlackMessageJson;
import io.kodama.feature.slack.messages.SlackMessageService;
import io.kodama.model.Button;
import io.kodama.model.Message;
import io.kodama.platform.slack.SlackButton;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Sends slash commands and button presses to Slack bots, and applies their acknowledgements. */
public final class SlackInteractionHandler implements InteractionHandler {

  private final CoreServices core;
  private final BotCalls calls;
  private final SlackBotCaller caller;
  private final SlackEphemeralMessages ephemeral;
  private final ResponseApplier responses;
  private final ResponseUrls urls;

  private SlackInteractionHandler(
      CoreServices core,
      ApiContext api,
      IntegrationsFeature integrations,
      SlackEvents events,
      SlackChannels channels) {
    SlackMessageService messages = new SlackMessageService(core, api);
    this.core = core;
    this.calls = integrations.interactions().calls();
    this.caller = events.caller(calls.client());
    this.ephemeral =
        new SlackEphemeralMessages(
            integrations.interactions().ephemeral(),
            messages,
            new SlackContentParser(core.stores()),
            channels);
    this.responses = new ResponseApplier(api.access(), messages, ephemeral);
    StateSigner signer = core.accessTokens().signer("kodama-response+jwt");
    this.urls =
        new ResponseUrls(
            new BotTickets<>(
                integrations.bots(),
                signer,
                ResponseTarget.class,
                ResponseUrls.LIFETIME,
                core.clock()),
            responses);
  }

  /** Registers the handler and the response URLs. Returns this package's Web API methods. */
  public static SlackMethods register(
      CoreServices core,
      ApiContext api,
      IntegrationsFeature integrations,
      SlackEvents events,
      SlackChannels channels) {
    var handler = new SlackInteractionHandler(core, api, integrations, events, channels);
    integrations.interactions().register(BotProtocol.SLACK, handler);
    api.api().mount(ResponseUrls.BASE, UnaryOperator.identity(), handler.urls);
    return handler.ephemeral;
  }

  @Override
  public Reply runCommand(Interaction interaction, Bot bot, Command command, String text) {
    ResponseTarget target = ResponseTarget.of(interaction, null, null);
    ObjectNode payload = payloads(interaction, bot, target).command(command.name(), text);
    String ack =
        calls.call(bot.userId(), target.userId(), () -> caller.command(bot.userId(), payload));
    return handleAcknowledgement(ack, response -> responses.applyToCommand(bot, target, response));
  }

  @Override
  public Reply pressButton(Interaction interaction, Bot bot, Message message, Button button) {
    ResponseTarget target = ResponseTarget.of(interaction, message.seq(), null);
    ObjectNode json =
        new SlackMessageJson(core.stores(), interaction.baseUrl(), bot.viewer()).toJson(message);
    ButtonAction action =
        SlackButton.findPressed(json, button.id())
            .map(ButtonAction::of)
            .orElseGet(() -> ButtonAction.of(button));
    String threadTs = json.path("thread_ts").textValue();
    String ts = json.path("ts").asText();
    return sendAction(
        interaction,
        bot,
        target,
        action,
        payloads(interaction, bot, target).action(action, ts, threadTs, json));
  }

  @Override
  public Reply pressEphemeralButton(Interaction interaction, Press press) {
    Bot bot = press.bot();
    EphemeralAddress message = press.message();
    ResponseTarget target = ResponseTarget.of(interaction, null, message);
    ButtonAction action =
        press.data() == null ? ButtonAction.of(press.button()) : ButtonAction.decode(press.data());
    String threadTs =
        message.threadSeq() == null
            ? null
            : new SlackTimestamps(core.stores()).of(message.roomId(), message.threadSeq());
    String ts = SlackEphemeralMessages.ts(message);
    return sendAction(
        interaction,
        bot,
        target,
        action,
        payloads(interaction, bot, target).action(action, ts, threadTs, null));
  }

  private InteractionPayloads payloads(Interaction interaction, Bot bot, ResponseTarget target) {
    String url = urls.issue(interaction.baseUrl(), bot.userId(), target);
    return new InteractionPayloads(interaction, bot.userId(), url, core.clock().instant());
  }

  private Reply sendAction(
      Interaction interaction,
      Bot bot,
      ResponseTarget target,
      ButtonAction action,
      ObjectNode payload) {
    if (interaction.asksConfirmation() && action.hasConfirmation()) {
      return new Reply(null, null, action.confirmation(bot.userId(), ephemeral.parser()));
    }
    String ack =
        calls.call(bot.userId(), target.userId(), () -> caller.interaction(bot.userId(), payload));
    if (!action.isLegacy()) {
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
      throw BotCalls.botFailed("The bot's response could not be applied: " + e.error());
    } catch (ApiException e) {
      throw BotCalls.asBotFailure(e);
    }
  }
}
