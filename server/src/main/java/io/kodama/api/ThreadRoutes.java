package io.kodama.api;

import static io.kodama.api.Permission.READ;
import static io.kodama.api.Permission.WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.delivery.StateChange.Topic;
import io.kodama.message.Message;
import io.kodama.message.RoomId;
import io.kodama.protocol.PageSize;
import io.kodama.store.ChangeStore;
import io.kodama.store.Slice;
import io.kodama.store.postgres.ThreadStore;
import io.kodama.store.postgres.ThreadStore.Followed;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The threads that the caller follows, and how far they are read. */
final class ThreadRoutes {

  private final ThreadStore store;
  private final ChangeStore changes;
  private final RoomAccess access;
  private final Limits limits;
  private final Announcements announcements;

  ThreadRoutes(ApiPorts ports, RoomAccess access, Limits limits, Announcements announcements) {
    this.store = ports.threads();
    this.changes = ports.changes();
    this.access = access;
    this.limits = limits;
    this.announcements = announcements;
  }

  List<Endpoint> endpoints() {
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

  record Read(@Nullable Long seq) {}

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
