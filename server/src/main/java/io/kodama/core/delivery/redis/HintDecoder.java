package io.kodama.core.delivery.redis;

import io.kodama.core.delivery.ConnectionDirective;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange;
import io.kodama.model.DraftRejection;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.PostsFrom;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Decodes item bodies into hints; see {@link HintEncoder}. Throws on malformed input. */
final class HintDecoder {

  private HintDecoder() {}

  static ReceivedHint decode(HintType kind, WireReader in) {
    return switch (kind) {
      case EPOCH -> new ReceivedHint.Epoch(in.fixed());
      case MESSAGES -> committed(in);
      case READ_MOVED ->
          new ReceivedHint.Signal(new RoomSignal.ReadMoved(room(in), user(in), in.varint()));
      case READ_AGAIN ->
          new ReceivedHint.Signal(new RoomSignal.ReadAgain(room(in), user(in), in.varint()));
      case MARKED_UNREAD ->
          new ReceivedHint.Signal(
              new RoomSignal.MarkedUnread(room(in), user(in), in.varint(), in.varint()));
      case TYPING ->
          new ReceivedHint.Signal(new RoomSignal.Typing(room(in), user(in), in.octet() == 1));
      case EPHEMERAL ->
          new ReceivedHint.Signal(new RoomSignal.Ephemeral(room(in), user(in), in.text()));
      case MESSAGES_CHANGED ->
          new ReceivedHint.Signal(
              new RoomSignal.MessagesChanged(
                  room(in), in.varint(), in.hasMore() ? ChangedMessageCodec.read(in) : null));
      case MEMBERS_ADDED -> new ReceivedHint.Changed(in.fixed(), membersAdded(in));
      case MEMBERS_REMOVED ->
          new ReceivedHint.Changed(in.fixed(), new RoomChange.MembersRemoved(room(in), users(in)));
      case ROLE_CHANGED ->
          new ReceivedHint.Changed(
              in.fixed(), new RoomChange.RoleChanged(room(in), user(in), Role.valueOf(in.text())));
      case ROOM_UPDATED -> new ReceivedHint.Changed(in.fixed(), updated(in));
      case ROOM_DELETED -> new ReceivedHint.Changed(in.fixed(), new RoomChange.Deleted(room(in)));
      case DRAFT_REFUSED ->
          new ReceivedHint.Direct(
              new ConnectionDirective.DraftRejected(
                  in.fixed(), room(in), in.uuid(), DraftRejection.valueOf(in.text())));
      case STATE_CHANGED -> new ReceivedHint.State(stateChange(in));
      case SIDEBAR_CHANGED -> new ReceivedHint.State(StateChange.ofSidebar(user(in), in.varint()));
      case REPLACED -> new ReceivedHint.Direct(new ConnectionDirective.Replaced(in.fixed()));
    };
  }

  private static StateChange stateChange(WireReader in) {
    UserId user = user(in);
    String topic = in.text();
    RoomId room = in.octet() == 1 ? room(in) : null;
    return new StateChange(user, StateChange.Topic.valueOf(in.hasMore() ? in.text() : topic), room);
  }

  private static ReceivedHint committed(WireReader in) {
    Instant at = Instant.ofEpochMilli(in.fixed());
    return new ReceivedHint.Committed(messages(in), at);
  }

  /** Reads runs of messages to the end of the input. */
  static List<Message> messages(WireReader in) {
    List<Message> messages = new ArrayList<>();
    List<Message> run = new ArrayList<>();
    MessageExtensionCodec extension = new MessageExtensionCodec();
    while (in.hasMore()) {
      long room = in.fixed();
      long remaining = in.varint();
      if (remaining == 0) {
        extension.addChunk(room);
        continue;
      }
      messages.addAll(extension.applyTo(run));
      run.clear();
      extension = new MessageExtensionCodec();
      for (; remaining > 0; remaining--) {
        run.add(message(new RoomId(room), in));
      }
    }
    messages.addAll(extension.applyTo(run));
    return messages;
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
    return new RoomChange.MembersAdded(withTrailingFields(room, in), users);
  }

  private static RoomChange.Updated updated(WireReader in) {
    Room room = withTrailingFields(roomData(in), in);
    return new RoomChange.Updated(room, in.hasMore() ? in.text() : null);
  }

  /** Reads the fields at the end of the item, which omits trailing flags that are false. */
  private static Room withTrailingFields(Room room, WireReader in) {
    long lastRev = in.varint();
    boolean archived = in.octet() == 1;
    int slowModeSeconds = (int) in.varint();
    String topic = in.text();
    PostsFrom postsFrom = PostsFrom.of(in.octet() == 1);
    boolean managed = in.hasMore() && in.octet() == 1;
    boolean membersManage = in.hasMore() && in.octet() == 1;
    return new Room(
        room.roomId(),
        room.type(),
        room.name(),
        room.membersCount(),
        room.lastSeq(),
        lastRev,
        room.createdAt(),
        archived,
        slowModeSeconds,
        topic,
        postsFrom,
        membersManage,
        managed);
  }

  private static RoomId room(WireReader in) {
    return new RoomId(in.fixed());
  }

  private static UserId user(WireReader in) {
    return new UserId(in.fixed());
  }

  static List<UserId> users(WireReader in) {
    return in.list(() -> user(in));
  }
}
