package io.kodama.core.api;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.WRITE;

import io.kodama.core.protocol.PageSize;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Problem.Code;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.ChangePage;
import io.kodama.core.store.ChangeStore;
import io.kodama.core.store.ChangeStore.Change;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.model.Message;
import io.kodama.model.MessageText;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Edits, deletes and pins messages, and lists the changes since a revision. */
public final class ChangeRoutes implements Routes {

  /** The path of a single message. */
  public static final String MESSAGE = "/rooms/:room_id/messages/:seq";

  private final ChangeStore store;
  private final Changes changes;
  private final RoomAccess access;

  public ChangeRoutes(ChangeStore store, Changes changes, RoomAccess access) {
    this.store = store;
    this.changes = changes;
    this.access = access;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("PATCH", MESSAGE, WRITE, this::edit),
        Endpoint.of("DELETE", MESSAGE, WRITE, this::delete),
        Endpoint.of("PUT", MESSAGE + "/pin", WRITE, call -> pin(call, true)),
        Endpoint.of("DELETE", MESSAGE + "/pin", WRITE, call -> pin(call, false)),
        Endpoint.of("GET", "/rooms/:room_id/pins", READ, this::pins),
        Endpoint.of("GET", "/rooms/:room_id/changes", READ, this::since));
  }

  public record Edited(@Nullable String content, @Nullable Long rev) {}

  record Pins(List<Message> messages) {}

  record Since(List<Message> messages, long rev, boolean hasMore) {}

  private Answer edit(Call call) {
    Edited body = call.body(Edited.class);
    String content = content(Objects.requireNonNullElse(body.content(), ""));
    Long rev = body.rev() == null ? null : Fields.seq(body.rev(), "rev");
    try {
      Message message = changes.make(place(call), call.seqInPath(), new Change.Edit(content, rev));
      return Answer.ok(store.seenBy(call.userId(), List.of(message)).getFirst());
    } catch (Problem problem) {
      // A conflict includes the current message, which requires the read right.
      throw problem.code() == Code.CHANGED && !call.person().mayRead()
          ? Problem.of(Code.CHANGED, problem.detail())
          : problem;
    }
  }

  /**
   * Validates the characters only. The length limit, and whether empty content is allowed, depend
   * on the message.
   */
  private static String content(String text) {
    return switch (MessageText.check(null, text)) {
      case OK, TOO_LONG, EMPTY -> text;
      case NOT_TEXT -> throw Problem.invalid("content holds a NUL character or a lone surrogate");
    };
  }

  private Answer delete(Call call) {
    changes.make(place(call), call.seqInPath(), new Change.Delete());
    return Answer.done();
  }

  private Answer pin(Call call, boolean on) {
    Membership place = place(call);
    if (place.room().type() == RoomType.CHANNEL && place.role() == Role.MEMBER) {
      throw Problem.notAllowed("in a channel this is for its owner and admins");
    }
    changes.make(place, call.seqInPath(), new Change.Pin(on));
    return Answer.done();
  }

  private Membership place(Call call) {
    return access.member(call.roomInPath(), call.userId());
  }

  private Answer pins(Call call) {
    RoomId room = place(call).room().roomId();
    return Answer.ok(new Pins(store.seenBy(call.userId(), store.pinned(room))));
  }

  private Answer since(Call call) {
    Long after = Fields.required(call.number("after_rev"), "after_rev");
    Long minSeq = call.number("min_seq");
    int limit = call.limit(200, 50);
    RoomId room = place(call).room().roomId();
    ChangePage page = store.after(room, after, minSeq == null ? 0 : minSeq, limit);
    if (after > page.lastRev()) {
      throw Problem.of(Code.UNKNOWN_REV, "the room has no such change: read it anew");
    }
    List<Message> fitting = PageSize.first(page.messages(), PageSize.MAX_BYTES);
    boolean isCut = fitting.size() < page.messages().size();
    return Answer.ok(
        new Since(
            store.seenBy(call.userId(), fitting),
            isCut ? fitting.getLast().revision().rev() : page.rev(),
            isCut || page.hasMore()));
  }
}
