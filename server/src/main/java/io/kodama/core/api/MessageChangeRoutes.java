package io.kodama.core.api;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.WRITE;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.Exemption;
import io.kodama.core.protocol.ApplicationData;
import io.kodama.core.protocol.MessagePageLimit;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Caller;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.ChangePage;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.store.Viewer;
import io.kodama.model.Message;
import io.kodama.model.MessageText;
import io.kodama.model.RoomId;
import io.kodama.platform.http.ErrorReason;
import io.kodama.platform.version.ClusterVersions;
import io.kodama.platform.version.GatedFeature;
import io.kodama.platform.version.Release;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Edits and deletes messages, and lists the changes since a revision. */
public record MessageChangeRoutes(
    MessageChangeStore store,
    MessageStore messages,
    MessageChangeService changes,
    RoomAccess access,
    ClusterVersions versions)
    implements Routes {

  /** The path of a single message. */
  public static final String MESSAGE_PATH = "/rooms/:room_id/messages/:seq";

  public static final GatedFeature REPLACE_DATA =
      new GatedFeature(
          "message_data",
          Release.V0_6_0,
          "Replacing the data of a message",
          "It ignores data in an edit.");

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("PATCH", MESSAGE_PATH, WRITE, this::edit)
            .readOnly(MessageFields.inEdit().readWith(this::read))
            .notAudited(Exemption.CONVERSATION),
        Endpoint.of("DELETE", MESSAGE_PATH, WRITE, this::delete).audited(Action.MESSAGE_DELETED),
        Endpoint.of("GET", "/rooms/:room_id/changes", READ, this::listChanges));
  }

  public record EditMessageRequest(
      @Nullable String content, @Nullable Long rev, @Nullable JsonNode data) {}

  record ChangesResponse(List<Message> messages, long rev, boolean hasMore) {}

  private ApiResponse edit(ApiRequest request) {
    EditMessageRequest body = request.body(EditMessageRequest.class);
    String content = validateContent(Objects.requireNonNullElse(body.content(), ""));
    Long rev = body.rev() == null ? null : RequestFields.seq(body.rev(), "rev");
    JsonNode data = RequestFields.data(body.data());
    Viewer viewer = request.viewer();
    Membership member = requireMembership(request);
    Change change = new Change.Edit(content, rev);
    if (data != null) {
      requireDataAllowed(request, data);
      if (request.caller().isBackend()) {
        change = new Change.ReplaceData(ApplicationData.toStored(data), body.content(), rev);
      }
    }
    try {
      Message message = changes.submit(member, request, change);
      return changes.toResponse(request, message, content);
    } catch (ApiException problem) {
      Message current = problem.conflictingMessage();
      throw current == null
          ? problem
          : ApiException.editConflict(
              viewer.mayRead() ? changes.personalize(viewer, current) : null);
    }
  }

  /** Only the backend changes the data. Any caller who may read it can send it back unchanged. */
  private void requireDataAllowed(ApiRequest request, JsonNode data) {
    Caller caller = request.caller();
    if ((caller.isBackend() && versions.allows(REPLACE_DATA))
        || (caller.mayRead() && ApplicationData.isSame(data, find(request).extras().data()))) {
      return;
    }
    if (!caller.isBackend()) {
      throw ApiException.notAllowed(
              "Only an API key with the manage right can change the data of a message. Omit data.")
          .withReason(ErrorReason.MANAGED);
    }
    versions.require(REPLACE_DATA);
  }

  private ApiResponse read(ApiRequest request) {
    requireMembership(request);
    return changes.toResponse(request, find(request));
  }

  private Message find(ApiRequest request) {
    return messages
        .find(request.roomInPath(), request.seqInPath())
        .orElseThrow(() -> ApiException.notFound("message"));
  }

  /**
   * Validates the characters only. The length limit, and whether empty content is allowed, depend
   * on the message.
   */
  private static String validateContent(String text) {
    return switch (MessageText.check(null, text)) {
      case OK, TOO_LONG, EMPTY -> text;
      case NOT_TEXT ->
          throw ApiException.invalid(
              "content must not contain a NUL character or a lone surrogate");
    };
  }

  private ApiResponse delete(ApiRequest request) {
    changes.submit(requireMembership(request), request, new Change.Delete());
    return ApiResponse.noContent();
  }

  private Membership requireMembership(ApiRequest request) {
    return access.requireMember(request.roomInPath(), request.userId());
  }

  private ApiResponse listChanges(ApiRequest request) {
    Long after = RequestFields.required(request.queryNumber("after_rev"), "after_rev");
    Long minSeq = request.queryNumber("min_seq");
    int limit = request.limit(200, 50);
    RoomId room = access.requireReader(request).room().roomId();
    ChangePage page = store.listChangesAfter(room, after, minSeq == null ? 0 : minSeq, limit);
    if (after > page.lastRev()) {
      throw ApiException.of(Code.UNKNOWN_REV, "The room has no such revision. Reload the room.");
    }
    List<Message> fitting = MessagePageLimit.first(page.messages(), MessagePageLimit.MAX_BYTES);
    boolean isTruncated = fitting.size() < page.messages().size();
    return ApiResponse.ok(
        new ChangesResponse(
            store.withOwnReactions(request.viewer(), fitting),
            isTruncated ? fitting.getLast().revision().rev() : page.rev(),
            isTruncated || page.hasMore()));
  }
}
