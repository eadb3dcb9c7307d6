package io.kodama.core.delivery.redis;

import io.kodama.core.delivery.ConnectionDirective;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange;
import io.kodama.model.Message;
import io.kodama.model.PostsFrom;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Encodes hints as {@link HintEnvelope} items, which {@link HintDecoder} reads. Times have
 * millisecond precision.
 */
final class HintEncoder {

  /**
   * The size at which a run of messages is split, so that an envelope never has to hold a large
   * run.
   */
  private static final int MAX_RUN_BYTES = 64 << 10;

  private static final int MESSAGE_BYTES = 256;

  private HintEncoder() {}

  /** Messages of one room in ascending order: the smallest part of a hint that is never split. */
  record MessageRun(RoomId room, EncodedBytes messages) {}

  /** Groups messages into runs, with rooms in order of first occurrence. */
  static List<MessageRun> runs(List<Message> messages) {
    Map<RoomId, List<Message>> byRoom = new LinkedHashMap<>();
    messages.forEach(m -> byRoom.computeIfAbsent(m.roomId(), id -> new ArrayList<>()).add(m));
    List<MessageRun> runs = new ArrayList<>(byRoom.size());
    byRoom.forEach((room, ofRoom) -> addRuns(room, ofRoom, runs));
    return runs;
  }

  private static void addRuns(RoomId room, List<Message> messages, List<MessageRun> runs) {
    WireWriter out = new WireWriter(MESSAGE_BYTES);
    WireWriter extension = new WireWriter(0);
    WireWriter extras = new WireWriter(0);
    int count = 0;
    for (Message message : messages) {
      write(out, message);
      if (!message.placement().isPlain()
          || !message.mentions().isEmpty()
          || !message.files().isEmpty()
          || !message.buttons().isEmpty()) {
        MessageExtensionCodec.write(extension, count, message);
      }
      MessageExtensionCodec.writeExtras(extras, count, message);
      count++;
      if (out.size() + extras.size() >= MAX_RUN_BYTES) {
        runs.add(run(room, count, out, extension, extras));
        out = new WireWriter(MESSAGE_BYTES);
        extension = new WireWriter(0);
        extras = new WireWriter(0);
        count = 0;
      }
    }
    if (count > 0) {
      runs.add(run(room, count, out, extension, extras));
    }
  }

  private static MessageRun run(
      RoomId room, int count, WireWriter messages, WireWriter extension, WireWriter extras) {
    WireWriter out = new WireWriter(messages.size() + 20);
    out.fixed(room.value()).varint(count).raw(messages.toBytes());
    MessageExtensionCodec.append(out, extension, extras);
    return new MessageRun(room, new EncodedBytes(out));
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
  static EncodedBytes committed(Instant at, List<EncodedBytes> runs) {
    int size = Long.BYTES + runs.stream().mapToInt(EncodedBytes::length).sum();
    WireWriter body = new WireWriter(size).fixed(at.toEpochMilli());
    runs.forEach(run -> run.writeTo(body));
    return item(HintType.MESSAGES, body);
  }

  static EncodedBytes signal(RoomSignal signal) {
    WireWriter body = new WireWriter(32).fixed(signal.roomId().value());
    return switch (signal) {
      case RoomSignal.ReadMoved(var _, UserId user, long seq) ->
          item(HintType.READ_MOVED, body.fixed(user.value()).varint(seq));
      case RoomSignal.ReadAgain(var _, UserId user, long seq) ->
          item(HintType.READ_AGAIN, body.fixed(user.value()).varint(seq));
      case RoomSignal.MarkedUnread(var _, UserId user, long readSeq, long unread) ->
          item(HintType.MARKED_UNREAD, body.fixed(user.value()).varint(readSeq).varint(unread));
      case RoomSignal.Typing(var _, UserId user, boolean isTyping) ->
          item(HintType.TYPING, body.fixed(user.value()).octet(isTyping ? 1 : 0));
      case RoomSignal.Ephemeral(var _, UserId user, String frame) ->
          item(HintType.EPHEMERAL, body.fixed(user.value()).text(frame));
      case RoomSignal.MessagesChanged(var _, long rev, var change) -> {
        body.varint(rev);
        yield item(
            HintType.MESSAGES_CHANGED,
            change == null ? body : ChangedMessageCodec.write(body, change));
      }
    };
  }

  static EncodedBytes changed(long id, RoomChange change) {
    WireWriter body = new WireWriter(64).fixed(id);
    return switch (change) {
      case RoomChange.MembersAdded(Room room, List<UserId> users) -> {
        write(body, room);
        write(body, users);
        yield item(HintType.MEMBERS_ADDED, writeTrailingFields(body, room, null));
      }
      case RoomChange.MembersRemoved(RoomId room, List<UserId> users) -> {
        write(body.fixed(room.value()), users);
        yield item(HintType.MEMBERS_REMOVED, body);
      }
      case RoomChange.RoleChanged(RoomId room, UserId user, var role) ->
          item(
              HintType.ROLE_CHANGED,
              body.fixed(room.value()).fixed(user.value()).text(role.name()));
      case RoomChange.Updated(Room room, var data) -> {
        write(body, room);
        yield item(HintType.ROOM_UPDATED, writeTrailingFields(body, room, data));
      }
      case RoomChange.Deleted(RoomId room) -> item(HintType.ROOM_DELETED, body.fixed(room.value()));
    };
  }

  static EncodedBytes stateChanged(StateChange change) {
    if (change.topic() == StateChange.Topic.SIDEBAR) {
      return item(
          HintType.SIDEBAR_CHANGED,
          new WireWriter(32).fixed(change.userId().value()).varint(change.rev()));
    }
    // This topic is encoded as ALL, followed by its name.
    boolean isNewTopic = change.topic() == StateChange.Topic.BLOCKS;
    StateChange.Topic known = isNewTopic ? StateChange.Topic.ALL : change.topic();
    WireWriter body = new WireWriter(32).fixed(change.userId().value()).text(known.name());
    RoomId room = change.roomId();
    body.octet(room == null ? 0 : 1);
    if (room != null) {
      body.fixed(room.value());
    }
    return item(HintType.STATE_CHANGED, isNewTopic ? body.text(change.topic().name()) : body);
  }

  static EncodedBytes epoch(long epoch) {
    return item(HintType.EPOCH, new WireWriter(Long.BYTES).fixed(epoch));
  }

  static EncodedBytes direct(ConnectionDirective directive) {
    WireWriter body = new WireWriter(64).fixed(directive.connectionId());
    return switch (directive) {
      case ConnectionDirective.DraftRejected refused ->
          item(
              HintType.DRAFT_REFUSED,
              body.fixed(refused.roomId().value())
                  .uuid(refused.clientId())
                  .text(refused.reason().name()));
      case ConnectionDirective.Replaced _ -> item(HintType.REPLACED, body);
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

  /** Writes the fields that must come last in an item. */
  private static WireWriter writeTrailingFields(WireWriter out, Room room, @Nullable String data) {
    out.varint(room.lastRev())
        .octet(room.archived() ? 1 : 0)
        .varint(room.slowModeSeconds())
        .text(room.topic())
        .octet(room.postsFrom() == PostsFrom.ADMINS ? 1 : 0);
    if (room.membersManage() || data != null) {
      out.octet(room.managed() ? 1 : 0).octet(room.membersManage() ? 1 : 0);
      return data == null ? out : out.text(data);
    }
    return room.managed() ? out.octet(1) : out;
  }

  static void write(WireWriter out, List<UserId> users) {
    out.list(users, user -> out.fixed(user.value()));
  }

  private static EncodedBytes item(HintType kind, WireWriter body) {
    WireWriter out = new WireWriter(body.size() + 11);
    return new EncodedBytes(out.octet(kind.code()).varint(body.size()).raw(body.toBytes()));
  }
}
