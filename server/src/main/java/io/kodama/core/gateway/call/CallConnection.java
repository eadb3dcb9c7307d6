package io.kodama.core.gateway.call;

import io.kodama.core.presence.Presence.Session;
import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The view of a connection that calls need. Confined to its event loop unless stated otherwise. */
public interface CallConnection {

  /** Returns the connection's event loop. Thread-safe. */
  Shard shard();

  /** Returns the session, or null unless it is open with the {@code calls} feature. Thread-safe. */
  @Nullable Session callSession();

  boolean isMember(RoomId room);

  void send(byte[] frame);

  /** Sends a frame unless the client is far behind with reading. */
  void sendOrDrop(byte[] frame);

  void reject(ClientFrame frame, ErrorCode code, String message, @Nullable Duration retryAfter);

  /** An event loop and its connections. */
  interface Shard extends Executor {

    /** Runs an action, which may close it, for each connection of a room. Call on the loop. */
    void forEachMember(RoomId room, Consumer<CallConnection> action);
  }
}
