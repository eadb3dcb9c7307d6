package io.kodama.verify.workload;

import io.kodama.client.SeqCursor;

/**
 * One device's sync state for one room. Guarded by the lock of the owning {@code DeviceRoomSync}.
 */
final class RoomSyncState {

  /** No page request is pending. */
  static final long IDLE = -1;

  /** The position up to which the device has every message, and the latest position it knows of. */
  final SeqCursor cursor = new SeqCursor(0);

  /**
   * When the pending page was requested, in microseconds since the start of the run, or {@link
   * #IDLE} if none is pending.
   */
  long requestedAt = IDLE;

  /** The sequence number after which the pending page starts. */
  long afterSeq;

  /** Whether to send another request once the pending one is answered or rejected. */
  boolean requestAgain;
}
