package io.kodama.core.gateway.userstate;

import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.core.protocol.ProtocolFeature;
import io.kodama.core.protocol.ServerFrames.ErrorSubject;
import io.kodama.model.UserId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The view of a connection that user state needs. Confined to its event loop unless stated
 * otherwise.
 */
public interface UserConnection {

  /** Returns the connection's event loop. Thread-safe. */
  Executor shard();

  boolean isOpen();

  /** Returns the user of a connection that must be open. */
  UserId userId();

  /** Returns whether the connection is open and belongs to a user. */
  boolean isUser(UserId user);

  /** Returns whether the user of a connection that must be open was a guest at the handshake. */
  boolean wasGuest();

  List<ProtocolFeature> features();

  boolean wantsChanges();

  boolean wantsProfileChanges();

  boolean watchesPresenceOf(UserId user);

  /** Returns null without the {@code profiles} feature. */
  @Nullable ProfileSubscription profiles();

  void send(byte[] frame);

  /**
   * Sends a frame if the client requested its feature. Thread-safe. Does nothing before the
   * welcome, because the client fetches its state afterwards.
   */
  void sendIfRequested(ProtocolFeature feature, Supplier<byte[]> frame);

  void sendError(
      ErrorCode code, String message, ErrorSubject subject, @Nullable Duration retryAfter);

  void reject(ClientFrame frame, ErrorCode code, String message, @Nullable Duration retryAfter);
}
