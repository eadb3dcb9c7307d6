package io.kodama.core.store.cassandra;

import io.kodama.core.store.MessagePosition;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Maps room positions to Cassandra partitions. Partitions stay below about 10 MB: 10,000 messages
 * of 1 KB, or one million client IDs.
 */
final class Partitions {

  /** A partition of {@code messages}. */
  record MessagePartition(RoomId room, long part) {

    static MessagePartition of(MessagePosition position) {
      return new MessagePartition(position.roomId(), messageBucket(position.seq()));
    }
  }

  /** A partition of {@code client_ids}. */
  record ClientIdPartition(RoomId room, long span) {

    static ClientIdPartition of(MessagePosition position) {
      return new ClientIdPartition(position.roomId(), clientIdBucket(position.seq()));
    }
  }

  /** A partition of {@code changes}. */
  record ChangePartition(RoomId room, long part) {

    static ChangePartition of(Message changed) {
      return new ChangePartition(changed.roomId(), messageBucket(changed.revision().rev()));
    }

    /** Returns the partitions that cover revisions after {@code afterRev} up to {@code toRev}. */
    static Stream<ChangePartition> between(RoomId room, long afterRev, long toRev) {
      return afterRev >= toRev
          ? Stream.empty()
          : LongStream.rangeClosed(messageBucket(afterRev + 1), messageBucket(toRev))
              .mapToObj(part -> new ChangePartition(room, part));
    }
  }

  private static final long MESSAGE_BUCKET_SIZE = 10_000;
  private static final long CLIENT_ID_BUCKET_SIZE = 1_000_000;

  private Partitions() {}

  static long messageBucket(long seq) {
    return (seq - 1) / MESSAGE_BUCKET_SIZE;
  }

  private static long clientIdBucket(long seq) {
    return (seq - 1) / CLIENT_ID_BUCKET_SIZE;
  }

  static LongStream clientIdBucketsUpTo(long end) {
    return end < 1 ? LongStream.empty() : LongStream.rangeClosed(0, clientIdBucket(end));
  }

  /**
   * Returns all message partitions that may hold data, including the one after the end, which may
   * hold uncommitted writes. No write is larger than one partition.
   */
  static LongStream allMessageBuckets(long end) {
    return LongStream.rangeClosed(0, messageBucket(Math.max(1, end)) + 1);
  }

  /** Returns all client ID partitions that may hold data, including uncommitted writes. */
  static LongStream allClientIdBuckets(long end) {
    return LongStream.rangeClosed(0, clientIdBucket(Math.max(1, end) + MESSAGE_BUCKET_SIZE));
  }
}
