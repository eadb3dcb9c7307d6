package io.kodama.core.api;

import static io.kodama.core.rest.Permission.WRITE;

import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange.Topic;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.core.room.MemberStateStore;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.store.RoomStore.MovedMark;
import io.kodama.core.store.RoomStore.ReadMark;
import io.kodama.model.RoomId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Updates the caller's read positions and unread mentions. */
public final class ReadRoutes implements Routes {

  private static final int MAX_SEQS = 200;

  private final RoomStore rooms;
  private final MemberStateStore states;
  private final RoomAccess access;
  private final Announcements announcements;

  public ReadRoutes(CoreStores stores, RoomAccess access, Announcements announcements) {
    this.rooms = stores.rooms();
    this.states = new MemberStateStore(stores.database());
    this.access = access;
    this.announcements = announcements;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/rooms/:room_id/read", WRITE, this::read),
        Endpoint.of("POST", "/rooms/:room_id/unread", WRITE, this::unread),
        Endpoint.of("POST", "/rooms/:room_id/mentions/read", WRITE, this::readMentions));
  }

  public record Mark(@Nullable Long seq) {}

  public record SeenMentions(@Nullable List<@Nullable Long> seqs, @Nullable Boolean all) {}

  private Answer read(Call call) {
    ReadMark mark = mark(call);
    access.member(mark.roomId(), mark.userId());
    for (MovedMark moved : rooms.advanceReads(List.of(mark))) {
      announcements.signal(
          RoomSignal.read(moved.roomId(), moved.userId(), moved.seq(), moved.isNews()));
    }
    return Answer.done();
  }

  private Answer unread(Call call) {
    ReadMark mark = mark(call);
    access.member(mark.roomId(), mark.userId());
    states.unreadMentions(mark.roomId(), mark.userId(), mark.seq());
    if (rooms.markUnread(mark)) {
      Membership now = access.member(mark.roomId(), mark.userId());
      announcements.signal(
          new RoomSignal.MarkedUnread(mark.roomId(), mark.userId(), now.readSeq(), now.unread()));
    }
    announcements.stateChanged(mark.userId(), Topic.MENTIONS, mark.roomId());
    return Answer.done();
  }

  private Answer readMentions(Call call) {
    RoomId room = call.roomInPath();
    SeenMentions body = call.body(SeenMentions.class);
    boolean all = Boolean.TRUE.equals(body.all());
    List<@Nullable Long> given = body.seqs() == null ? List.of() : body.seqs();
    if (all == (body.seqs() != null) || given.size() > MAX_SEQS) {
      throw Problem.invalid("send either seqs, a list of at most " + MAX_SEQS + ", or all: true");
    }
    List<Long> seqs = given.stream().map(seq -> Fields.seq(seq, "seqs")).toList();
    access.member(room, call.userId());
    if (all) {
      states.readAllMentions(room, call.userId());
    } else {
      states.readMentions(room, call.userId(), seqs);
    }
    announcements.stateChanged(call.userId(), Topic.MENTIONS, room);
    return Answer.done();
  }

  private static ReadMark mark(Call call) {
    RoomId room = call.roomInPath();
    return new ReadMark(room, call.userId(), Fields.seq(call.body(Mark.class).seq(), "seq"));
  }
}
