package io.kodama.feature.integrations.interactions;

import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.RequestFields.ButtonFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.feature.integrations.bots.BotService;
import io.kodama.feature.integrations.interactions.EphemeralMessageService.Content;
import io.kodama.model.UserId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lets a bot send a message that only one member sees. */
public record EphemeralMessageRoutes(
    EphemeralMessageService messages, BotService bots, RoomAccess access) implements Routes {

  public static final String PATH = "/rooms/:room_id/ephemeral-messages";

  /**
   * @param userId the recipient
   */
  public record SendRequest(
      @Nullable String userId,
      @Nullable String content,
      @Nullable Long threadSeq,
      @Nullable List<@Nullable ButtonFields> buttons) {}

  record SendResponse(String ephemeralId) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", PATH, Permission.WRITE, this::send).notAudited(Exemption.CONVERSATION));
  }

  private ApiResponse send(ApiRequest request) {
    SendRequest body = request.body(SendRequest.class);
    UserId recipient = RequestFields.user(body.userId(), "user_id");
    Content content =
        new Content(
            RequestFields.required(body.content(), "content"),
            RequestFields.buttons(body.buttons()));
    Membership sender = access.requireMember(request.roomInPath(), request.userId());
    if (bots.find(sender.userId()).isEmpty()) {
      throw ApiException.notAllowed("Only bots can send ephemeral messages.");
    }
    EphemeralAddress sent =
        messages.send(sender.userId(), sender.room(), recipient, body.threadSeq(), content);
    return ApiResponse.ok(new SendResponse(sent.ephemeralId()));
  }
}
