package io.kodama.core.live;

import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.StoreUnavailableException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Holds the text of open streams for all API processes. A buffer can be lost at any time. Lengths
 * count UTF-16 code units, and a text may end in half a surrogate pair.
 *
 * <p>Thread-safe. All methods except {@link #remove} block and may throw {@link
 * StoreUnavailableException}. Their cost depends only on the text that they take or return.
 */
public interface StreamBuffers {

  /** The maximum number of open streams in an installation. */
  int MAX_STREAMS = 1_000;

  /** The position of a stream's message. */
  record StreamKey(RoomId roomId, long seq) {
    public static StreamKey of(Message message) {
      return new StreamKey(message.roomId(), message.seq());
    }
  }

  /**
   * The state of a buffer.
   *
   * @param length the length of the whole text
   * @param bytes the size of the whole text in UTF-8
   * @param tail the end of the text
   * @param mayBeStale whether a failover since the last append may have undone later appends
   */
  record Snapshot(
      int length, int bytes, String tail, Instant appendedAt, boolean sealed, boolean mayBeStale) {
    public static final Snapshot EMPTY = new Snapshot(0, 0, "", Instant.EPOCH, false, false);
  }

  /** Returns the state with at most {@code maxLength} code units from the end of the text. */
  Optional<Snapshot> read(StreamKey key, int maxLength);

  /**
   * Appends atomically. Creates a missing buffer if the expected length is 0.
   *
   * @param bytes the new {@link Snapshot#bytes}
   * @return false if the buffer is sealed or has another length
   */
  boolean compareAndAppend(StreamKey key, int expectedLength, String text, int bytes, Instant now);

  /** Makes all further appends fail, and returns the state with the whole text. Idempotent. */
  Optional<Snapshot> seal(StreamKey key);

  /** Lists the buffers that are lost when this process ends. */
  List<StreamKey> listLocal();

  /** Frees a buffer, without waiting. A buffer that is never removed is evicted eventually. */
  void remove(StreamKey key);
}
