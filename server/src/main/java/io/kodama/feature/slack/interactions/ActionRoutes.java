package io.kodama.feature.slack.interactions;

import io.kodama.core.api.MessageChangeRoutes;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.feature.integrations.bots.BotProtocol;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.feature.integrations.interactions.BotAccess;
import io.kodama.feature.integrations.interactions.BotCalls;
import io.kodama.feature.integrations.interactions.ControlAction;
import io.kodama.feature.integrations.interactions.EphemeralMessageRoutes;
import io.kodama.feature.integrations.interactions.EphemeralMessageService.Press;
import io.kodama.feature.integrations.interactions.EphemeralMessageService.Received;
import io.kodama.feature.integrations.interactions.Interaction;
import io.kodama.feature.integrations.interactions.InteractionHandler.Reply;
import io.kodama.feature.integrations.interactions.InteractionServices;
import io.kodama.model.Button;
import io.kodama.model.Message;
import io.kodama.model.Room;
import io.kodama.platform.slack.SlackControl;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Sends the use of a control in a message to its bot, while the caller waits. A bot with Kodama's
 * own protocol can post blocks too, but receives only button presses.
 */
record ActionRoutes(
    MessageStore messages,
    RoomAccess rooms,
    InteractionServices services,
    SlackInteractionHandler slack)
    implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of(
                "POST", MessageChangeRoutes.MESSAGE_PATH + "/actions", Permission.WRITE, this::act)
            .notAudited(Exemption.CONVERSATION),
        Endpoint.of(
                "POST",
                EphemeralMessageRoutes.PATH + "/actions",
                Permission.WRITE,
                this::actOnEphemeral)
            .notAudited(Exemption.CONVERSATION));
  }

  private ApiResponse act(ApiRequest request) {
    Room room = requireResponder(request).room();
    ControlAction action = request.body(ControlAction.class).checked();
    String controlId = RequestFields.required(action.controlId(), "control_id");
    Message message =
        findMessage(messages, room, request.seqInPath())
            .filter(request::expects)
            .orElseThrow(ActionRoutes::controlNotFound);
    BotAccess access = services.access();
    Bot bot =
        access
            .bots()
            .find(message.userId())
            .filter(author -> access.mayPost(author, room.roomId()))
            .orElseThrow(ActionRoutes::controlNotFound);
    Interaction interaction = services.begin(request, room, action.tabId());
    MessageControls controls = MessageControls.of(message);
    Message visible = bot.viewer().restrict(message);
    if (bot.protocol() == BotProtocol.SLACK) {
      return services.show(
          request, slack.act(slack.origin(interaction, bot, visible), controls.byId(), action));
    }
    return press(
        request,
        controls,
        controlId,
        button -> services.kodama().pressButton(interaction, bot, visible, button));
  }

  private ApiResponse actOnEphemeral(ApiRequest request) {
    Membership member = requireResponder(request);
    EphemeralAction body = request.body(EphemeralAction.class);
    ControlAction action = body.toAction();
    String controlId = RequestFields.required(body.controlId(), "control_id");
    Received message =
        services
            .ephemeral()
            .find(member, RequestFields.required(body.buttonToken(), "button_token"))
            .orElseThrow(ActionRoutes::controlNotFound);
    Bot bot = message.bot();
    Interaction interaction = services.begin(request, member.room(), body.tabId());
    MessageControls controls = MessageControls.decode(message.state().controls());
    if (bot.protocol() == BotProtocol.SLACK) {
      return services.show(
          request,
          slack.act(slack.origin(interaction, bot, message.address()), controls.byId(), action));
    }
    return press(
        request,
        controls,
        controlId,
        button ->
            services
                .kodama()
                .pressEphemeralButton(
                    interaction, new Press(bot, message.address(), button, null, null)));
  }

  /** Kodama's own protocol has no callback for a button that opens a link. */
  private ApiResponse press(
      ApiRequest request,
      MessageControls controls,
      String controlId,
      Function<Button, Reply> call) {
    SlackControl control = controls.byId().get(controlId);
    if (control == null) {
      throw controlNotFound();
    }
    return services.show(
        request,
        control.wire().has("url")
            ? Reply.NONE
            : call.apply(
                controls
                    .findButton(control)
                    .orElseThrow(
                        () ->
                            BotCalls.botFailed(
                                "Only a bot with the protocol slack receives this control."))));
  }

  /** Returns empty for a deleted message. */
  static Optional<Message> findMessage(MessageStore messages, Room room, long seq) {
    return seq < 1 || seq > room.lastSeq()
        ? Optional.empty()
        : messages.readRange(room.roomId(), seq, seq, 1).stream()
            .filter(message -> !message.messageType().equals(Message.DELETED_TYPE))
            .findFirst();
  }

  private Membership requireResponder(ApiRequest request) {
    return rooms.require(request.roomInPath(), request.userId(), new RoomAction.Respond());
  }

  private static ApiException controlNotFound() {
    return ApiException.notFound("control");
  }
}
