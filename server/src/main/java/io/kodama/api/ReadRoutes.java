package io.kodama.api;

import static io.kodama.api.Permission.WRITE;

import io.kodama.delivery.RoomSignal;
import io.kodama.message.RoomId;
import io.kodama.store.RoomStore;
import io.kodama.store.RoomStore.Membership;
import io.kodama.store.RoomStore.MovedMark;
import io.kodama.store.RoomStore.ReadMark;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How far the caller has read. */
final class ReadRoutes {

  private final RoomStore rooms;
  private final RoomAccess access;
  private final Announcements announcements;

  ReadRoutes(RoomStore rooms, RoomAccess access, Announcements announcements) {
    this.rooms = rooms;
    this.access = access;
    this.announcements = announcements;
  }

  List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/rooms/:room_id/read", WRITE, this::read),
        Endpoint.of("POST", "/rooms/:room_id/unread", WRITE, this::unread));
  }

  record Mark(@Nullable Long seq) {}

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
    if (rooms.markUnread(mark)) {
      Membership now = access.member(mark.roomId(), mark.userId());
      announcements.signal(
          new RoomSignal.MarkedUnread(mark.roomId(), mark.userId(), now.readSeq(), now.unread()));
    }
    return Answer.done();
  }

  private static ReadMark mark(Call call) {
    RoomId room = call.roomInPath();
    return new ReadMark(room, call.userId(), Fields.seq(call.body(Mark.class).seq(), "seq"));
  }
}
