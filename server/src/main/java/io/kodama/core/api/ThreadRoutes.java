package io.kodama.core.api;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.delivery.StateChange.Topic;
import io.kodama.core.protocol.PageSize;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Limits;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.ChangeStore;
import io.kodama.core.store.postgres.ThreadStore;
import io.kodama.core.store.postgres.ThreadStore.Followed;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Slice;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Manages the threads that the caller follows and their read positions. */
public final class ThreadRoutes implements Routes {

  private final ThreadStore store;
  private final ChangeStore changes;
  private final RoomAccess access;
  private final Limits limits;
  private final Announcements announcements;

  public ThreadRoutes(
      CoreStores stores, RoomAccess access, Limits limits, Announcements announcements) {
    this.store = new ThreadStore(stores.database());
    this.changes = stores.changes();
    this.access = access;
    this.limits = limits;
    this.announcements = announcements;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/threads", READ, this::list),
        Endpoint.of("POST", ChangeRoutes.MESSAGE + "/thread/read", WRITE, this::read),
        Endpoint.of("PUT", ChangeRoutes.MESSAGE + "/follow", WRITE, call -> follow(call, true)),
        Endpoint.of(
            "DELETE", ChangeRoutes.MESSAGE + "/follow", WRITE, call -> follow(call, false)));
  }

  record Threads(
      List<FollowedThread> threads,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor) {}

  record FollowedThread(Message message, long unread, long readSeq) {}

  public record Read(@Nullable Long seq) {}

  private Answer list(Call call) {
    Slice<Followed> slice = store.followed(call.userId(), call.text("cursor"), call.limit(200, 50));
    List<Followed> items = slice.items();
    List<Message> fitting =
        PageSize.first(items.stream().map(Followed::message).toList(), PageSize.MAX_BYTES);
    List<Message> seen = changes.seenBy(call.userId(), fitting);
    List<FollowedThread> threads = new ArrayList<>(seen.size());
    for (int i = 0; i < seen.size(); i++) {
      threads.add(new FollowedThread(seen.get(i), items.get(i).unread(), items.get(i).readSeq()));
    }
    String next =
        seen.size() < items.size()
            ? store.cursorAfter(items.get(seen.size() - 1))
            : slice.nextCursor();
    return Answer.ok(new Threads(threads, next));
  }

  private Answer read(Call call) {
    RoomId room = call.roomInPath();
    long seq = Fields.seq(call.body(Read.class).seq(), "seq");
    access.member(room, call.userId());
    return done(call, store.read(room, call.seqInPath(), call.userId(), seq));
  }

  private Answer follow(Call call, boolean follows) {
    RoomId room = call.roomInPath();
    limits.changeBy(call.userId());
    access.member(room, call.userId());
    return done(call, store.follow(room, call.seqInPath(), call.userId(), follows));
  }

  private Answer done(Call call, boolean found) {
    if (!found) {
      throw Problem.notFound("message");
    }
    announcements.stateChanged(call.userId(), Topic.THREADS, call.roomInPath());
    return Answer.done();
  }
}
