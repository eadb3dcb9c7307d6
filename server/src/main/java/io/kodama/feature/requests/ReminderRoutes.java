package io.kodama.feature.requests;

import io.kodama.core.api.CoreStores;
import io.kodama.core.api.MessageChangeRoutes;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Exemption;
import io.kodama.core.intake.GatedDrafts;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.Routes;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.store.MessageChangeRules;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.model.Message;
import io.kodama.model.MessageRequest;
import io.kodama.model.UserId;
import io.kodama.platform.http.ErrorReason;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/** Reminds the users who have not answered a task, an approval or a confirmation request. */
record ReminderRoutes(
    ReminderStore store,
    CoreStores stores,
    RoomAccess access,
    ApiRateLimits limits,
    InstantSource clock)
    implements Routes {

  record RemindedUsers(int count) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of(
                "POST",
                MessageChangeRoutes.MESSAGE_PATH + "/reminders",
                Permission.WRITE,
                this::remind)
            .notAudited(Exemption.CONVERSATION)
            .gated(GatedDrafts.REQUESTS));
  }

  private ApiResponse remind(ApiRequest request) {
    UserId user = request.userId();
    Membership member = access.require(request.roomInPath(), user, new RoomAction.Respond());
    limits.checkMessageChange(user);
    Message message = requestInPath(request);
    MessageRequest assigned = message.extras().request();
    boolean isAdmin = stores.guard().allows(member, new RoomAction.Moderate());
    if (!isAdmin
        && !user.equals(message.userId())
        && !(assigned != null && user.equals(assigned.requester()))) {
      throw ApiException.notAllowed("Only the requester or a room admin can send a reminder.");
    }
    int maxUsers = isAdmin ? Integer.MAX_VALUE : MessageChangeRules.MAX_MENTIONED_USERS;
    return switch (store.remind(message, user, maxUsers, clock.instant())) {
      case ReminderStore.Result.Sent(int count) -> ApiResponse.ok(new RemindedUsers(count));
      case ReminderStore.Result.TooSoon(Duration wait) ->
          throw ApiException.rateLimited(
              "A reminder of this message was sent less than a day ago.", wait);
      case ReminderStore.Result.TooMany() ->
          throw ApiException.notAllowed("Only room admins can remind this many users.")
              .withReason(ErrorReason.MENTION_LIMIT);
    };
  }

  private Message requestInPath(ApiRequest request) {
    Message message =
        stores
            .messages()
            .find(request.roomInPath(), request.seqInPath())
            .filter(request::expects)
            .orElseThrow(() -> ApiException.notFound("message"));
    if (RequestEntry.of(message).isEmpty()) {
      throw ApiException.invalid(
          "The message is not a task, an approval or a confirmation request.");
    }
    return message;
  }
}
