package io.kodama.client;

import io.kodama.client.frame.FrameCodec;
import io.kodama.client.frame.RoomCall;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The calls in the user's rooms, and signalling between their participants. Join and leave with
 * {@link io.kodama.client.http.CallApi}. Media requires a separate WebRTC library. Thread-safe.
 */
public final class Calls {

  /** The name of the feature in {@code hello} and {@code welcome}. */
  static final String FEATURE = "calls";

  private static final int MAX_QUEUED_BYTES = 1024 * 1024;
  private static final FrameCodec CODEC = new FrameCodec();

  private final OutboundLock lock;
  private final Map<String, RoomCall> byRoom = new HashMap<>();
  private final Queue<byte[]> queued = new ArrayDeque<>();
  private int queuedBytes;
  private boolean available;

  Calls(OutboundLock lock) {
    this.lock = lock;
  }

  /** Returns whether the client is connected to a server that supports calls. */
  public boolean isAvailable() {
    return lock.read(() -> available);
  }

  /** Returns a snapshot of the calls in progress, by room ID. It is empty while disconnected. */
  public Map<String, RoomCall> current() {
    return lock.read(() -> Map.copyOf(byRoom));
  }

  /**
   * Sends JSON to the session {@code to} in a call that this connection has joined. Signals are
   * sent in order. A disconnect drops the unsent ones, because the next connection is not in the
   * call.
   *
   * @return false if the signal was dropped because calls are not {@linkplain #isAvailable
   *     available} or the queue of 1 MiB is full
   * @throws IllegalArgumentException unless the data is one JSON value of at most 64 KiB
   */
  public boolean signal(String callId, String to, String data) {
    RequestValidator.checkName(callId);
    RequestValidator.checkName(to);
    byte[] frame = CODEC.encodeSignal(callId, to, data);
    return lock.updateAndGet(
        () -> {
          if (!available || queuedBytes + frame.length > MAX_QUEUED_BYTES) {
            return false;
          }
          queuedBytes += frame.length;
          return queued.add(frame);
        });
  }

  void onCall(RoomCall call) {
    lock.update(
        () -> {
          RoomCall known = byRoom.get(call.roomId());
          if (!call.isEnded()) {
            byRoom.put(call.roomId(), call);
          } else if (known != null && known.callId().equals(call.callId())) {
            byRoom.remove(call.roomId());
          }
        });
  }

  void onRoomLeft(String roomId) {
    lock.update(() -> byRoom.remove(roomId));
  }

  // The remaining methods require the lock.

  void onConnected(List<String> acceptedFeatures) {
    available = acceptedFeatures.contains(FEATURE);
  }

  void onDisconnected() {
    available = false;
    byRoom.clear();
    queued.clear();
    queuedBytes = 0;
  }

  /** Returns the next signal to send, or null if there is none. */
  @Nullable OutboundFrame next() {
    byte[] frame = queued.poll();
    if (frame == null) {
      return null;
    }
    queuedBytes -= frame.length;
    return codec -> frame;
  }
}
