package io.kodama.core.delivery.redis;

import io.kodama.core.delivery.Directive;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange;
import io.kodama.model.Message;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Encodes hints as {@link Envelope} items, which {@link Decoding} reads. Times have millisecond
 * precision.
 */
final class Encoding {

  /**
   * The size at which a run of messages is split, so that an envelope never has to hold a large
   * run.
   */
  private static final int RUN_BYTES = 64 << 10;

  private static final int MESSAGE_BYTES = 256;

  private Encoding() {}

  /** Messages of one room in ascending order: the smallest part of a hint that is never split. */
  record Run(RoomId room, Encoded messages) {}

  /** Groups messages into runs, with rooms in order of first occurrence. */
  static List<Run> runs(List<Message> messages) {
    Map<RoomId, List<Message>> byRoom = new LinkedHashMap<>();
    messages.forEach(m -> byRoom.computeIfAbsent(m.roomId(), id -> new ArrayList<>()).add(m));
    List<Run> runs = new ArrayList<>(byRoom.size());
    byRoom.forEach((room, ofRoom) -> addRuns(room, ofRoom, runs));
    return runs;
  }

  private static void addRuns(RoomId room, List<Message> messages, List<Run> runs) {
    WireWriter out = new WireWriter(MESSAGE_BYTES);
    WireWriter annex = new WireWriter(0);
    int count = 0;
    for (Message message : messages) {
      write(out, message);
      if (!message.placement().isPlain()
          || !message.mentions().isEmpty()
          || !message.files().isEmpty()
          || !message.buttons().isEmpty()) {
        Annex.write(annex, count, message);
      }
      count++;
      if (out.size() >= RUN_BYTES) {
        runs.add(run(room, count, out, annex));
        out = new WireWriter(MESSAGE_BYTES);
        annex = new WireWriter(0);
        count = 0;
      }
    }
    if (count > 0) {
      runs.add(run(room, count, out, annex));
    }
  }

  private static Run run(RoomId room, int count, WireWriter messages, WireWriter annex) {
    WireWriter out = new WireWriter(messages.size() + 20);
    out.fixed(room.value()).varint(count).raw(messages.toBytes());
    Annex.append(out, annex);
    return new Run(room, new Encoded(out));
  }

  private static void write(WireWriter out, Message message) {
    out.varint(message.seq())
        .fixed(message.messageId().value())
        .fixed(message.userId().value())
        .uuid(message.clientId())
        .text(message.messageType())
        .text(message.content())
        .varint(message.timestamp().toEpochMilli());
  }

  /** Encodes committed messages as an item. */
  static Encoded committed(Instant at, List<Encoded> runs) {
    int size = Long.BYTES + runs.stream().mapToInt(Encoded::length).sum();
    WireWriter body = new WireWriter(size).fixed(at.toEpochMilli());
    runs.forEach(run -> run.writeTo(body));
    return item(Kind.MESSAGES, body);
  }

  static Encoded signal(RoomSignal signal) {
    WireWriter body = new WireWriter(32).fixed(signal.roomId().value());
    return switch (signal) {
      case RoomSignal.ReadMoved(var _, UserId user, long seq) ->
          item(Kind.READ_MOVED, body.fixed(user.value()).varint(seq));
      case RoomSignal.ReadAgain(var _, UserId user, long seq) ->
          item(Kind.READ_AGAIN, body.fixed(user.value()).varint(seq));
      case RoomSignal.MarkedUnread(var _, UserId user, long readSeq, long unread) ->
          item(Kind.MARKED_UNREAD, body.fixed(user.value()).varint(readSeq).varint(unread));
      case RoomSignal.Typing(var _, UserId user, boolean isTyping) ->
          item(Kind.TYPING, body.fixed(user.value()).octet(isTyping ? 1 : 0));
      case RoomSignal.Changed(var _, long rev) -> item(Kind.MESSAGES_CHANGED, body.varint(rev));
    };
  }

  static Encoded changed(long id, RoomChange change) {
    WireWriter body = new WireWriter(64).fixed(id);
    return switch (change) {
      case RoomChange.MembersAdded(Room room, List<UserId> users) -> {
        write(body, room);
        write(body, users);
        yield item(Kind.MEMBERS_ADDED, writeRest(body, room));
      }
      case RoomChange.MembersRemoved(RoomId room, List<UserId> users) -> {
        write(body.fixed(room.value()), users);
        yield item(Kind.MEMBERS_REMOVED, body);
      }
      case RoomChange.RoleChanged(RoomId room, UserId user, var role) ->
          item(Kind.ROLE_CHANGED, body.fixed(room.value()).fixed(user.value()).text(role.name()));
      case RoomChange.Updated(Room room) -> {
        write(body, room);
        yield item(Kind.ROOM_UPDATED, writeRest(body, room));
      }
      case RoomChange.Deleted(RoomId room) -> item(Kind.ROOM_DELETED, body.fixed(room.value()));
    };
  }

  static Encoded stateChanged(StateChange change) {
    WireWriter body = new WireWriter(32).fixed(change.userId().value()).text(change.topic().name());
    RoomId room = change.roomId();
    return item(
        Kind.STATE_CHANGED, room == null ? body.octet(0) : body.octet(1).fixed(room.value()));
  }

  static Encoded direct(Directive directive) {
    WireWriter body = new WireWriter(64).fixed(directive.connectionId());
    return switch (directive) {
      case Directive.DraftRefused refused ->
          item(
              Kind.DRAFT_REFUSED,
              body.fixed(refused.roomId().value())
                  .uuid(refused.clientId())
                  .text(refused.reason().name()));
      case Directive.Replaced _ -> item(Kind.REPLACED, body);
    };
  }

  private static void write(WireWriter out, Room room) {
    String name = room.name();
    out.fixed(room.roomId().value())
        .text(room.type().name())
        .octet(name == null ? 0 : 1)
        .text(name == null ? "" : name)
        .varint(room.membersCount())
        .varint(room.lastSeq())
        .varint(room.createdAt().toEpochMilli());
  }

  /** Writes the fields that earlier versions do not read, which must come last. */
  private static WireWriter writeRest(WireWriter out, Room room) {
    return out.varint(room.lastRev()).octet(room.archived() ? 1 : 0);
  }

  private static void write(WireWriter out, List<UserId> users) {
    out.varint(users.size());
    users.forEach(user -> out.fixed(user.value()));
  }

  private static Encoded item(Kind kind, WireWriter body) {
    WireWriter out = new WireWriter(body.size() + 11);
    return new Encoded(out.octet(kind.code()).varint(body.size()).raw(body.toBytes()));
  }
}
