package io.kodama.core.protocol;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import io.kodama.core.store.EpochChange;
import io.kodama.core.store.MentionStatus;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore.HeadVersion;
import io.kodama.core.store.RoomStore.ReadMarker;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.core.user.UserStore.User;
import io.kodama.model.DeviceId;
import io.kodama.model.Message;
import io.kodama.model.MessageText;
import io.kodama.model.PostsFrom;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.http.ErrorReason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the server's frames, each as one JSON object in UTF-8. The returned arrays are shared and
 * must not be modified.
 */
public final class ServerFrames {

  private static final JsonFactory JSON = new JsonFactory();

  private ServerFrames() {}

  /** A room's entry in a welcome frame. */
  public record WelcomeRoom(RoomId roomId, RoomHead head, long readSeq) {}

  /** The content of a welcome frame. */
  public record Welcome(
      UserId userId,
      DeviceId deviceId,
      String sessionId,
      String serverId,
      Duration heartbeat,
      List<WelcomeRoom> rooms,
      boolean moreRooms,
      List<ProtocolFeature> features) {}

  interface Body {
    void write(JsonGenerator json) throws IOException;
  }

  public static byte[] welcome(Welcome welcome) {
    return welcome(welcome, null);
  }

  /**
   * Encodes the first welcome of a connection. {@code epoch} is null unless the client uses epochs.
   */
  public static byte[] welcome(Welcome welcome, @Nullable EpochChange epoch) {
    return frame(
        "welcome",
        json -> {
          json.writeStringField("user_id", welcome.userId().toString());
          json.writeStringField("device_id", welcome.deviceId().toString());
          json.writeStringField("session_id", welcome.sessionId());
          json.writeStringField("server_id", welcome.serverId());
          json.writeNumberField("heartbeat_ms", welcome.heartbeat().toMillis());
          json.writeNumberField("max_content", MessageText.MAX_CODE_POINTS);
          json.writeNumberField("max_content_other", MessageText.MAX_OTHER_BYTES);
          json.writeArrayFieldStart("rooms");
          for (WelcomeRoom room : welcome.rooms()) {
            json.writeStartObject();
            json.writeStringField("room_id", room.roomId().toString());
            json.writeNumberField("last_seq", room.head().seq());
            json.writeNumberField("read_seq", room.readSeq());
            json.writeNumberField("last_rev", room.head().rev());
            json.writeEndObject();
          }
          json.writeEndArray();
          if (welcome.moreRooms()) {
            json.writeBooleanField("more_rooms", true);
          }
          if (!welcome.features().isEmpty()) {
            json.writeArrayFieldStart("features");
            for (ProtocolFeature feature : welcome.features()) {
              json.writeString(feature.wireName());
            }
            json.writeEndArray();
          }
          if (epoch != null) {
            EpochFrames.writeFields(json, epoch);
          }
        });
  }

  public static byte[] ack(String clientId, Instant timestamp) {
    return frame(
        "ack",
        json -> {
          json.writeStringField("client_id", clientId);
          json.writeStringField("timestamp", Timestamps.format(timestamp));
        });
  }

  /** What an error refers to, as far as the rejected frame specified it. */
  public record ErrorSubject(
      @Nullable String clientId,
      @Nullable String roomId,
      @Nullable String name,
      @Nullable String callId,
      @Nullable String to) {

    public static final ErrorSubject NONE = new ErrorSubject(null, null);

    /** Creates the subject of any frame but a signal. */
    public ErrorSubject(@Nullable String clientId, @Nullable String roomId, @Nullable String name) {
      this(clientId, roomId, name, null, null);
    }

    /** Creates a subject without a name, which only events have. */
    public ErrorSubject(@Nullable String clientId, @Nullable String roomId) {
      this(clientId, roomId, null);
    }
  }

  /**
   * @param retryAfter when a retry may succeed; null if never or unknown
   */
  public static byte[] error(
      ErrorCode code,
      @Nullable ErrorReason reason,
      String message,
      ErrorSubject subject,
      @Nullable Duration retryAfter) {
    return frame(
        "error",
        json -> {
          json.writeStringField("code", code.wire());
          if (reason != null) {
            json.writeStringField("reason", reason.wireName());
          }
          json.writeStringField("message", message);
          if (subject.clientId() != null) {
            json.writeStringField("client_id", subject.clientId());
          }
          if (subject.roomId() != null) {
            json.writeStringField("room_id", subject.roomId());
          }
          if (subject.name() != null) {
            json.writeStringField("name", subject.name());
          }
          if (subject.callId() != null) {
            json.writeStringField("call_id", subject.callId());
          }
          if (subject.to() != null) {
            json.writeStringField("to", subject.to());
          }
          if (retryAfter != null) {
            json.writeNumberField("retry_after_ms", Math.max(1, retryAfter.toMillis()));
          }
        });
  }

  public static byte[] message(Message message) {
    return frame("message", json -> MessageJson.writeFields(json, message));
  }

  /**
   * @param rev the revision of the room up to which the messages are current
   */
  public static byte[] sync(RoomId room, List<Message> messages, boolean hasMore, long rev) {
    return frame(
        "sync",
        json -> {
          json.writeStringField("room_id", room.toString());
          writeMessages(json, messages);
          json.writeBooleanField("has_more", hasMore);
          json.writeNumberField("rev", rev);
        });
  }

  /** Encodes the changes that bring a client from one {@code rev} of a room to another. */
  public static byte[] changes(
      RoomId room, long afterRev, long rev, List<Message> messages, boolean hasMore) {
    return frame(
        "changes",
        json -> {
          json.writeStringField("room_id", room.toString());
          json.writeNumberField("after_rev", afterRev);
          json.writeNumberField("rev", rev);
          writeMessages(json, messages);
          if (hasMore) {
            json.writeBooleanField("has_more", true);
          }
        });
  }

  private static void writeMessages(JsonGenerator json, List<Message> messages) throws IOException {
    json.writeArrayFieldStart("messages");
    for (Message message : messages) {
      MessageJson.write(json, message);
    }
    json.writeEndArray();
  }

  /** Encodes the response to a {@code focus} frame for one room. */
  public static byte[] head(RoomId room, HeadVersion versions, List<ReadMarker> readMarkers) {
    return frame(
        "head",
        json -> {
          json.writeStringField("room_id", room.toString());
          json.writeNumberField("last_seq", versions.head().seq());
          json.writeNumberField("last_rev", versions.head().rev());
          json.writeNumberField("expired_seq", versions.expiredSeq());
          json.writeStringField("state_rev", Long.toString(versions.stateRev()));
          json.writeArrayFieldStart("read_markers");
          for (ReadMarker marker : readMarkers) {
            json.writeStartObject();
            json.writeStringField("user_id", marker.userId().toString());
            json.writeNumberField("seq", marker.seq());
            json.writeEndObject();
          }
          json.writeEndArray();
        });
  }

  public static byte[] read(RoomId room, UserId user, long seq) {
    return frame(
        "read",
        json -> {
          json.writeStringField("room_id", room.toString());
          json.writeStringField("user_id", user.toString());
          json.writeNumberField("seq", seq);
        });
  }

  /** Notifies the user's own devices that messages were marked unread. */
  public static byte[] unread(RoomId room, long readSeq, long unread) {
    return frame(
        "unread",
        json -> {
          json.writeStringField("room_id", room.toString());
          json.writeNumberField("read_seq", readSeq);
          json.writeNumberField("unread", unread);
        });
  }

  public static byte[] state(String changed, @Nullable RoomId room) {
    return frame(
        "state",
        json -> {
          json.writeStringField("changed", changed);
          if (room != null) {
            json.writeStringField("room_id", room.toString());
          }
        });
  }

  /** Encodes whether a message mentions the recipient. */
  public static byte[] mention(
      RoomId room, long seq, UserId author, @Nullable Long threadSeq, MentionStatus status) {
    return frame(
        "mention",
        json -> {
          json.writeStringField("room_id", room.toString());
          json.writeNumberField("seq", seq);
          json.writeStringField("user_id", author.toString());
          if (threadSeq != null) {
            json.writeNumberField("thread_seq", threadSeq);
          }
          json.writeStringField("status", status.name().toLowerCase(Locale.ROOT));
        });
  }

  public static byte[] sidebar(long rev) {
    return frame("sidebar", json -> json.writeNumberField("rev", rev));
  }

  public static byte[] typing(RoomId room, UserId user, boolean isTyping) {
    return frame(
        "typing",
        json -> {
          json.writeStringField("room_id", room.toString());
          json.writeStringField("user_id", user.toString());
          json.writeBooleanField("is_typing", isTyping);
        });
  }

  public static byte[] presence(UserId user, boolean online, @Nullable Instant lastSeen) {
    return frame(
        "presence",
        json -> {
          json.writeStringField("user_id", user.toString());
          json.writeStringField("status", online ? "online" : "offline");
          json.writeStringField("last_seen", lastSeen == null ? null : Timestamps.format(lastSeen));
        });
  }

  /** Encodes the updated names and profiles of users. */
  public static byte[] people(List<UserProfile> people) {
    return frame(
        "people",
        json -> {
          json.writeArrayFieldStart("users");
          for (UserProfile person : people) {
            User user = person.user();
            json.writeStartObject();
            json.writeStringField("user_id", user.userId().toString());
            json.writeStringField("username", user.username());
            json.writeStringField("display_name", user.displayName());
            if (user.isDeleted()) {
              json.writeBooleanField("former", true);
            }
            ProfileJson.writeFields(json, person.profile());
            json.writeEndObject();
          }
          json.writeEndArray();
        });
  }

  public static byte[] roomAdded(Room room) {
    return roomChange(room.roomId(), "added", json -> writeRoom(json, room));
  }

  /**
   * @param data the application's JSON object if it changed, otherwise null
   */
  public static byte[] roomUpdated(Room room, @Nullable String data) {
    return roomChange(
        room.roomId(),
        "updated",
        json -> {
          writeRoom(json, room);
          if (data != null) {
            json.writeFieldName("data");
            json.writeRawValue(data);
          }
        });
  }

  public static byte[] roleChanged(RoomId room, UserId user, Role role) {
    return roomChange(
        room,
        "updated",
        json -> {
          json.writeStringField("user_id", user.toString());
          json.writeStringField("role", role.name().toLowerCase(Locale.ROOT));
        });
  }

  public static byte[] roomRemoved(RoomId room) {
    return roomChange(room, "removed", json -> {});
  }

  public static byte[] roomDeleted(RoomId room) {
    return roomChange(room, "deleted", json -> {});
  }

  public static byte[] reconnect(Duration after) {
    return frame("reconnect", json -> json.writeNumberField("after_ms", after.toMillis()));
  }

  public static byte[] pong(Instant timestamp) {
    return frame("pong", json -> json.writeStringField("timestamp", Timestamps.format(timestamp)));
  }

  private static byte[] roomChange(RoomId room, String change, Body body) {
    return frame(
        "room",
        json -> {
          json.writeStringField("room_id", room.toString());
          json.writeStringField("change", change);
          body.write(json);
        });
  }

  private static void writeRoom(JsonGenerator json, Room room) throws IOException {
    json.writeStringField("room_type", room.type().name().toLowerCase(Locale.ROOT));
    json.writeStringField("name", room.name());
    json.writeNumberField("members_count", room.membersCount());
    json.writeNumberField("last_seq", room.lastSeq());
    json.writeNumberField("last_rev", room.lastRev());
    if (room.archived()) {
      json.writeBooleanField("archived", true);
    }
    if (room.slowModeSeconds() > 0) {
      json.writeNumberField("slow_mode_s", room.slowModeSeconds());
    }
    if (!room.topic().isEmpty()) {
      json.writeStringField("topic", room.topic());
    }
    if (room.postsFrom() == PostsFrom.ADMINS) {
      json.writeStringField("posts_from", "admins");
    }
    if (room.membersManage()) {
      json.writeBooleanField("members_manage", true);
    }
  }

  static byte[] frame(String type, Body body) {
    try (ByteArrayBuilder bytes = new ByteArrayBuilder(256)) {
      try (JsonGenerator json = JSON.createGenerator(bytes)) {
        json.writeStartObject();
        json.writeStringField("type", type);
        body.write(json);
        json.writeEndObject();
      }
      return bytes.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException("failed to encode a frame", e);
    }
  }
}
