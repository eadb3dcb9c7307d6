package io.kodama.feature.requests;

import static io.kodama.core.intake.GatedDrafts.REQUESTS;
import static io.kodama.core.rest.Permission.WRITE;

import io.kodama.core.api.CoreStores;
import io.kodama.core.api.MessageChangeRoutes;
import io.kodama.core.api.MessageChangeService;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.Exemption;
import io.kodama.core.protocol.ClientFrameParser.InvalidFieldException;
import io.kodama.core.protocol.RequestInput;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.model.MessageRequest;
import io.kodama.model.MessageRequest.Assignee;
import io.kodama.model.MessageRequest.Status;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates, reassigns, removes and answers the request of a message. */
record RequestRoutes(CoreStores stores, MessageChangeService changes, RoomAccess access)
    implements Routes {

  private static final String PATH = MessageChangeRoutes.MESSAGE_PATH + "/request";

  public record ResponseRequest(@Nullable String status, @Nullable String content) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("PUT", PATH, WRITE, this::set)
            .notAudited(Exemption.CONVERSATION)
            .gated(REQUESTS),
        Endpoint.of("DELETE", PATH, WRITE, this::remove)
            .notAudited(Exemption.CONVERSATION)
            .gated(REQUESTS),
        Endpoint.of("PUT", PATH + "/response", WRITE, this::respond)
            .audited(Action.REQUEST_APPROVED, Action.REQUEST_DECLINED)
            .gated(REQUESTS));
  }

  private ApiResponse set(ApiRequest request) {
    Membership member = requireMember(request);
    stores.guard().require(request.caller(), member, new RoomAction.Post(""));
    MessageRequest wanted;
    try {
      wanted = request.body(RequestInput.class).toRequest("");
    } catch (InvalidFieldException e) {
      throw ApiException.invalid(String.valueOf(e.getMessage()));
    }
    requireAssignable(member.room().roomId(), request.seqInPath(), wanted);
    return changes.toResponse(
        request, changes.submit(member, request, new Change.SetRequest(wanted)));
  }

  /** An assignee who has responded can stay after leaving the room. */
  private void requireAssignable(RoomId room, long seq, MessageRequest wanted) {
    List<UserId> users = wanted.assigneeIds();
    if (stores.messages().areAssignable(room, users)) {
      return;
    }
    List<UserId> responded =
        stores.messages().find(room, seq).stream()
            .flatMap(message -> Stream.ofNullable(message.extras().request()))
            .flatMap(current -> current.assignees().stream())
            .filter(assignee -> assignee.status().isResponse())
            .map(Assignee::userId)
            .toList();
    List<UserId> others = users.stream().filter(user -> !responded.contains(user)).toList();
    if (!stores.messages().areAssignable(room, others)) {
      throw ApiException.invalid(RequestInput.ASSIGNEE_REQUIREMENT);
    }
  }

  private ApiResponse remove(ApiRequest request) {
    changes.submit(requireMember(request), request, new Change.RemoveRequest());
    return ApiResponse.noContent();
  }

  private ApiResponse respond(ApiRequest request) {
    Membership member = requireMember(request);
    stores.guard().require(request.caller(), member, new RoomAction.Respond());
    ResponseRequest body = request.body(ResponseRequest.class);
    Status status =
        switch (body.status()) {
          case "done" -> Status.DONE;
          case "open" -> Status.OPEN;
          case "approved" -> Status.APPROVED;
          case "declined" -> Status.DECLINED;
          case null, default ->
              throw ApiException.invalid("status must be done, open, approved or declined");
        };
    String seen =
        status.isDecision() ? RequestFields.required(body.content(), "content") : body.content();
    Change response = new Change.RespondToRequest(status, seen);
    return changes.toResponse(request, changes.submit(member, request, response));
  }

  private Membership requireMember(ApiRequest request) {
    return access.requireMember(request.roomInPath(), request.userId());
  }
}
