package io.kodama.core.api;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.ChangeStore;
import io.kodama.core.store.ChangeStore.Change;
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
public final class ReactionRoutes implements Routes {

  private static final String REACTIONS = ChangeRoutes.MESSAGE + "/reactions";

  private final MessageStore messages;
  private final ChangeStore store;
  private final Changes changes;
  private final RoomAccess access;

  public ReactionRoutes(CoreStores stores, Changes changes, RoomAccess access) {
    this.messages = stores.messages();
    this.store = stores.changes();
    this.changes = changes;
    this.access = access;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", REACTIONS, READ, this::list),
        Endpoint.of("PUT", REACTIONS + "/:reaction", WRITE, call -> react(call, true)),
        Endpoint.of("DELETE", REACTIONS + "/:reaction", WRITE, call -> react(call, false)));
  }

  record Reactors(
      List<Reacted> reactions,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor) {}

  /**
   * @param userIds most recent first
   */
  record Reacted(String reaction, long count, List<UserId> userIds) {}

  private Answer react(Call call, boolean on) {
    String reaction = reaction(call.path().get("reaction"));
    changes.make(
        access.member(call.roomInPath(), call.userId()),
        call.seqInPath(),
        new Change.React(reaction, on));
    return Answer.done();
  }

  private static String reaction(@Nullable String text) {
    return ReactionText.of(text == null ? "" : text)
        .orElseThrow(
            () ->
                Problem.invalid(
                    "a reaction is an emoji or a word of at most "
                        + ReactionText.MAX_CODE_POINTS
                        + " characters"));
  }

  /** Returns the first page of users for each reaction, or one page for the requested reaction. */
  private Answer list(Call call) {
    RoomId room = call.roomInPath();
    long seq = call.seqInPath();
    String named = call.text("reaction");
    String only = named == null ? null : reaction(named);
    String cursor = call.text("cursor");
    int limit = call.limit(200, 100);
    if (only == null && cursor != null) {
      throw Problem.invalid("cursor goes with a reaction");
    }
    access.member(room, call.userId());
    List<Message> found = seq == 0 ? List.of() : messages.run(room, seq, seq, 1);
    if (found.isEmpty()) {
      throw Problem.notFound("message");
    }
    List<Reacted> reactions = new ArrayList<>();
    String next = null;
    for (Reaction reaction : found.getFirst().revision().reactions()) {
      if (only == null || only.equals(reaction.reaction())) {
        Slice<UserId> users = store.reactors(room, seq, reaction.reaction(), cursor, limit);
        reactions.add(new Reacted(reaction.reaction(), reaction.count(), users.items()));
        next = only == null ? null : users.nextCursor();
      }
    }
    return Answer.ok(new Reactors(reactions, next));
  }
}
