package io.kodama.api;

import static io.kodama.api.Permission.READ;
import static io.kodama.api.Permission.WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.message.Message;
import io.kodama.message.Reaction;
import io.kodama.message.ReactionText;
import io.kodama.message.RoomId;
import io.kodama.message.UserId;
import io.kodama.store.ChangeStore;
import io.kodama.store.ChangeStore.Change;
import io.kodama.store.MessageStore;
import io.kodama.store.Slice;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reactions to messages, and who they are of. */
final class ReactionRoutes {

  private static final String REACTIONS = ChangeRoutes.MESSAGE + "/reactions";

  private final MessageStore messages;
  private final ChangeStore store;
  private final Changes changes;
  private final RoomAccess access;

  ReactionRoutes(ApiPorts ports, Changes changes, RoomAccess access) {
    this.messages = ports.messages();
    this.store = ports.changes();
    this.changes = changes;
    this.access = access;
  }

  List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", REACTIONS, READ, this::list),
        Endpoint.of("PUT", REACTIONS + "/:reaction", WRITE, call -> react(call, true)),
        Endpoint.of("DELETE", REACTIONS + "/:reaction", WRITE, call -> react(call, false)));
  }

  record Reactors(
      List<Reacted> reactions,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor) {}

  /**
   * @param userIds the last first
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

  /** The first page of each reaction, or a page of the one that is named. */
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
