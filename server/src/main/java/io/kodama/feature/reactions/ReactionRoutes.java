package io.kodama.feature.reactions;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.CoreStores;
import io.kodama.core.api.MessageChangeRoutes;
import io.kodama.core.api.MessageChangeService;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageStore;
import io.kodama.model.Message;
import io.kodama.model.Reaction;
import io.kodama.model.ReactionText;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Adds and removes reactions, and lists the users who reacted. */
final class ReactionRoutes implements Routes {

  private static final String REACTIONS_PATH = MessageChangeRoutes.MESSAGE_PATH + "/reactions";

  private final MessageStore messages;
  private final MessageChangeStore store;
  private final MessageChangeService changes;
  private final RoomAccess access;

  ReactionRoutes(CoreStores stores, MessageChangeService changes, RoomAccess access) {
    this.messages = stores.messages();
    this.store = stores.changes();
    this.changes = changes;
    this.access = access;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", REACTIONS_PATH, READ, this::list),
        Endpoint.of("PUT", REACTIONS_PATH + "/:reaction", WRITE, request -> react(request, true))
            .notAudited(Exemption.CONVERSATION),
        Endpoint.of(
                "DELETE", REACTIONS_PATH + "/:reaction", WRITE, request -> react(request, false))
            .notAudited(Exemption.CONVERSATION));
  }

  record ReactionList(
      List<ReactionView> reactions,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor) {}

  /**
   * @param userIds most recent first
   */
  record ReactionView(String reaction, long count, List<UserId> userIds) {}

  private ApiResponse react(ApiRequest request, boolean add) {
    String reaction = parseReaction(request.path().get("reaction"));
    changes.submit(
        access.requireMember(request.roomInPath(), request.userId()),
        request,
        new Change.React(reaction, add));
    return ApiResponse.noContent();
  }

  private static String parseReaction(@Nullable String text) {
    return ReactionText.of(text == null ? "" : text)
        .orElseThrow(
            () ->
                ApiException.invalid(
                    "A reaction must be an emoji or a word of at most "
                        + ReactionText.MAX_CODE_POINTS
                        + " characters."));
  }

  /** Returns the first page of users for each reaction, or one page for the requested reaction. */
  private ApiResponse list(ApiRequest request) {
    RoomId room = request.roomInPath();
    long seq = request.seqInPath();
    String requested = request.queryText("reaction");
    String filter = requested == null ? null : parseReaction(requested);
    String cursor = request.queryText("cursor");
    int limit = request.limit(200, 100);
    if (filter == null && cursor != null) {
      throw ApiException.invalid("cursor requires the reaction parameter");
    }
    access.requireReader(request);
    Message message = messages.find(room, seq).orElseThrow(() -> ApiException.notFound("message"));
    List<ReactionView> reactions = new ArrayList<>();
    String next = null;
    for (Reaction reaction : message.revision().reactions()) {
      if (filter == null || filter.equals(reaction.reaction())) {
        Slice<UserId> users = store.listReactors(room, seq, reaction.reaction(), cursor, limit);
        reactions.add(new ReactionView(reaction.reaction(), reaction.count(), users.items()));
        next = filter == null ? null : users.nextCursor();
      }
    }
    return ApiResponse.ok(new ReactionList(reactions, next));
  }
}
