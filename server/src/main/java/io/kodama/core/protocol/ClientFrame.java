package io.kodama.core.protocol;

import io.kodama.core.live.Keep;
import io.kodama.model.DeviceId;
import io.kodama.model.FileId;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A frame from a client, checked for form. A room id that no room can have is empty: to its sender
 * it is a room like any other that it is not a member of.
 */
public sealed interface ClientFrame {

  /**
   * @param batch whether the client takes several objects in one frame
   * @param changes whether it wants to hear of changes of messages
   * @param people whether it wants to hear when somebody's name or profile changes
   * @param features the requested features that this server supports
   */
  record Hello(
      String token,
      DeviceId deviceId,
      boolean batch,
      boolean changes,
      boolean people,
      List<Feature> features)
      implements ClientFrame {}

  /**
   * @param clientText the client id as it was sent, for the answer: its letters may be capitals
   * @param content any text; its length and characters are not checked yet
   * @param messageType as it was sent, not checked yet; null when there was none
   * @param placement as it was sent: nobody knows yet whether there are such messages
   * @param fileIds the same of files
   */
  record Send(
      UUID clientId,
      String clientText,
      Optional<RoomId> roomId,
      String content,
      @Nullable String messageType,
      Placement placement,
      List<FileId> fileIds)
      implements ClientFrame {}

  /** A question about the past of a room. */
  sealed interface Question extends ClientFrame {

    Optional<RoomId> roomId();

    /** The room id as it was sent, for the answer. */
    String roomText();
  }

  record Sync(Optional<RoomId> roomId, String roomText, long afterSeq, int limit)
      implements Question {}

  /**
   * @param minSeq leaves out older messages
   */
  record SyncChanges(
      Optional<RoomId> roomId, String roomText, long afterRev, long minSeq, int limit)
      implements Question {}

  record Read(Optional<RoomId> roomId, long seq) implements ClientFrame {}

  /** The device shows the room's messages up to one, or can tell its user of them by itself. */
  record Delivered(Optional<RoomId> roomId, long seq) implements ClientFrame {}

  record Typing(Optional<RoomId> roomId, boolean isTyping) implements ClientFrame {}

  record WatchPresence(List<UserId> userIds) implements ClientFrame {}

  record Ping() implements ClientFrame {}

  /** About events of the moment. */
  sealed interface Live extends ClientFrame {}

  /**
   * @param roomIds as they were sent, each once
   */
  record Watch(List<String> roomIds) implements Live {}

  /**
   * An event; its name and size are not checked yet.
   *
   * @param roomText the room id as it was sent, for the answer
   */
  record Event(Optional<RoomId> roomId, String roomText, String name, RawJson data, Keep keep)
      implements Live {}

  /**
   * Not a frame of this protocol.
   *
   * @param clientId the id of the message it was about, if it could be read
   * @param event the room and name of the event that it was about
   */
  record Malformed(String reason, @Nullable String clientId, @Nullable Named event)
      implements ClientFrame {

    /** One that was about no event. */
    public Malformed(String reason, @Nullable String clientId) {
      this(reason, clientId, null);
    }
  }

  /** What an answer to a bad event repeats of it, as far as it could be read. */
  record Named(@Nullable String roomText, @Nullable String name) {}
}
