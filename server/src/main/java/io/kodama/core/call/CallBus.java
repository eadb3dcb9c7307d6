package io.kodama.core.call;

import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Carries call changes and WebRTC signals to the gateways, at most once. Thread-safe. Only {@link
 * #listen} blocks, and every stage completes within a few seconds.
 */
public interface CallBus {

  /**
   * Returns the device of a session, or empty unless the session is an open connection of this user
   * with the {@code calls} feature. Completes exceptionally if its gateway cannot be reached.
   *
   * @param sessionId any text
   */
  CompletionStage<Optional<DeviceId>> findDevice(UserId user, String sessionId);

  /**
   * Publishes a committed version of a call to every gateway. Completes when all have applied it,
   * so that they accept signals of exactly its participants, or after a timeout. Never completes
   * exceptionally, because a gateway that missed the version finds it in the {@link CallDirectory}.
   */
  CompletionStage<Void> publish(Call call);

  /**
   * Sends a frame to a session, or drops it if the session is gone or has left the room. Frames
   * from one thread to one session keep their order. Completes exceptionally if the bus is
   * unavailable or overloaded.
   */
  CompletionStage<Void> sendSignal(RoomId room, String sessionId, byte[] frame);

  /** Registers the gateway of this process, once. */
  void listen(Listener gateway);

  /** The receiving side. Methods are called on any thread and must not block. */
  interface Listener {

    /** See {@link CallBus#findDevice}. */
    Optional<DeviceId> findDevice(UserId user, String sessionId);

    /** Completes when the version is applied. Concurrent changes may arrive in any order. */
    CompletionStage<Void> onChange(Call call);

    void onSignal(RoomId room, String sessionId, byte[] frame);
  }
}
