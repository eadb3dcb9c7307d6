package io.kodama.core.delivery.redis;

import io.kodama.core.delivery.Directive;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.Refusal;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Decodes item bodies into hints; see {@link Encoding}. Throws on malformed input. */
final class Decoding {

  private Decoding() {}

  static Hint hint(Kind kind, WireReader in) {
    return switch (kind) {
      case MESSAGES -> committed(in);
      case READ_MOVED -> new Hint.Signal(new RoomSignal.ReadMoved(room(in), user(in), in.varint()));
      case READ_AGAIN -> new Hint.Signal(new RoomSignal.ReadAgain(room(in), user(in), in.varint()));
      case MARKED_UNREAD ->
          new Hint.Signal(
              new RoomSignal.MarkedUnread(room(in), user(in), in.varint(), in.varint()));
      case TYPING -> new Hint.Signal(new RoomSignal.Typing(room(in), user(in), in.octet() == 1));
      case MESSAGES_CHANGED -> new Hint.Signal(new RoomSignal.Changed(room(in), in.varint()));
      case MEMBERS_ADDED -> new Hint.Changed(in.fixed(), membersAdded(in));
      case MEMBERS_REMOVED ->
          new Hint.Changed(in.fixed(), new RoomChange.MembersRemoved(room(in), users(in)));
      case ROLE_CHANGED ->
          new Hint.Changed(
              in.fixed(), new RoomChange.RoleChanged(room(in), user(in), Role.valueOf(in.text())));
      case ROOM_UPDATED ->
          new Hint.Changed(in.fixed(), new RoomChange.Updated(withRest(roomData(in), in)));
      case ROOM_DELETED -> new Hint.Changed(in.fixed(), new RoomChange.Deleted(room(in)));
      case DRAFT_REFUSED ->
          new Hint.Direct(
              new Directive.DraftRefused(
                  in.fixed(), room(in), in.uuid(), Refusal.valueOf(in.text())));
      case STATE_CHANGED ->
          new Hint.State(
              new StateChange(
                  user(in),
                  StateChange.Topic.valueOf(in.text()),
                  in.octet() == 1 ? room(in) : null));
      case REPLACED -> new Hint.Direct(new Directive.Replaced(in.fixed()));
    };
  }

  private static Hint committed(WireReader in) {
    Instant at = Instant.ofEpochMilli(in.fixed());
    List<Message> messages = new ArrayList<>();
    List<Message> run = new ArrayList<>();
    Annex annex = new Annex();
    while (in.hasMore()) {
      long room = in.fixed();
      long left = in.varint();
      if (left == 0) {
        annex.add(room);
        continue;
      }
      messages.addAll(annex.complete(run));
      run.clear();
      annex = new Annex();
      for (; left > 0; left--) {
        run.add(message(new RoomId(room), in));
      }
    }
    messages.addAll(annex.complete(run));
    return new Hint.Committed(messages, at);
  }

  private static Message message(RoomId room, WireReader in) {
    return new Message(
        room,
        in.varint(),
        new MessageId(in.fixed()),
        user(in),
        in.uuid(),
        in.text(),
        in.text(),
        Instant.ofEpochMilli(in.varint()));
  }

  private static Room roomData(WireReader in) {
    RoomId room = room(in);
    RoomType type = RoomType.valueOf(in.text());
    boolean isNamed = in.octet() == 1;
    String name = in.text();
    return new Room(
        room,
        type,
        isNamed ? name : null,
        (int) in.varint(),
        in.varint(),
        0,
        Instant.ofEpochMilli(in.varint()));
  }

  private static RoomChange.MembersAdded membersAdded(WireReader in) {
    Room room = roomData(in);
    List<UserId> users = users(in);
    return new RoomChange.MembersAdded(withRest(room, in), users);
  }

  /** Reads the trailing fields, which earlier versions omit partly or entirely. */
  private static Room withRest(Room room, WireReader in) {
    return in.hasMore()
        ? new Room(
            room.roomId(),
            room.type(),
            room.name(),
            room.membersCount(),
            room.lastSeq(),
            in.varint(),
            room.createdAt(),
            in.hasMore() && in.octet() == 1)
        : room;
  }

  private static RoomId room(WireReader in) {
    return new RoomId(in.fixed());
  }

  private static UserId user(WireReader in) {
    return new UserId(in.fixed());
  }

  private static List<UserId> users(WireReader in) {
    List<UserId> users = new ArrayList<>();
    for (long left = in.varint(); left > 0; left--) {
      users.add(user(in));
    }
    return users;
  }
}
