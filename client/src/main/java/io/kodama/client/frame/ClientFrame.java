package io.kodama.client.frame;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A frame that a client sends over the WebSocket. */
public sealed interface ClientFrame {

  /**
   * The first frame of a connection. Sending it again with a fresh token renews the session.
   *
   * @param batch whether the server may put several newline-separated objects in one frame
   */
  record Hello(String token, String deviceId, boolean batch) implements ClientFrame {

    /** Omits the token to keep it out of logs. */
    @Override
    public String toString() {
      return "Hello[deviceId=" + deviceId + "]";
    }
  }

  /**
   * @param clientId a UUID in canonical form, reused for every retry until the ack
   */
  record Send(String clientId, String roomId, String content, String messageType)
      implements ClientFrame {}

  /** Requests up to {@code limit} messages (1 to 200) after {@code afterSeq}. */
  record Sync(String roomId, long afterSeq, int limit) implements ClientFrame {}

  /** Moves the read marker forward. */
  record Read(String roomId, long seq) implements ClientFrame {}

  /**
   * Reports that the device has the room's messages up to {@code seq}, so the user needs no other
   * notification.
   */
  record Delivered(String roomId, long seq) implements ClientFrame {}

  record Typing(String roomId, boolean isTyping) implements ClientFrame {}

  /** Replaces the list of users whose presence this connection receives. */
  record WatchPresence(List<String> userIds) implements ClientFrame {
    public WatchPresence {
      userIds = List.copyOf(userIds);
    }
  }

  /**
   * Replaces the list of rooms for which this connection receives other users' read and typing
   * frames. Requires the feature {@code focus}.
   */
  record Focus(List<String> roomIds) implements ClientFrame {
    public Focus {
      roomIds = List.copyOf(roomIds);
    }
  }

  /** Replaces the list of rooms whose live events this connection receives. */
  record Watch(List<String> roomIds) implements ClientFrame {
    public Watch {
      roomIds = List.copyOf(roomIds);
    }
  }

  /**
   * Sends a live event to all watchers of the room.
   *
   * @param data the payload as JSON
   */
  record Event(String roomId, String name, String data, @Nullable Keep keep)
      implements ClientFrame {

    /**
     * @throws IllegalArgumentException if the data is not valid JSON
     */
    public Event {
      data = JsonText.compact(data);
    }
  }

  record Ping() implements ClientFrame {}
}
