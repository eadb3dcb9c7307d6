package io.kodama.core.store.cassandra;

import io.kodama.core.store.MessagePlace;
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
  record Part(RoomId room, long part) {

    static Part of(MessagePlace place) {
      return new Part(place.roomId(), partOf(place.seq()));
    }
  }

  /** A partition of {@code client_ids}. */
  record Span(RoomId room, long span) {

    static Span of(MessagePlace place) {
      return new Span(place.roomId(), spanOf(place.seq()));
    }
  }

  /** A partition of {@code changes}. */
  record Revs(RoomId room, long part) {

    static Revs of(Message changed) {
      return new Revs(changed.roomId(), partOf(changed.revision().rev()));
    }

    /** Returns the partitions that cover revisions after {@code afterRev} up to {@code toRev}. */
    static Stream<Revs> between(RoomId room, long afterRev, long toRev) {
      return afterRev >= toRev
          ? Stream.empty()
          : LongStream.rangeClosed(partOf(afterRev + 1), partOf(toRev))
              .mapToObj(part -> new Revs(room, part));
    }
  }

  private static final long SEQS_IN_PART = 10_000;
  private static final long SEQS_IN_SPAN = 1_000_000;

  private Partitions() {}

  static long partOf(long seq) {
    return (seq - 1) / SEQS_IN_PART;
  }

  private static long spanOf(long seq) {
    return (seq - 1) / SEQS_IN_SPAN;
  }

  static LongStream spansUpTo(long end) {
    return end < 1 ? LongStream.empty() : LongStream.rangeClosed(0, spanOf(end));
  }

  /**
   * Returns all message partitions that may hold data, including the one after the end, which may
   * hold uncommitted writes. No write is larger than one partition.
   */
  static LongStream partsEverWritten(long end) {
    return LongStream.rangeClosed(0, partOf(Math.max(1, end)) + 1);
  }

  /** Returns all client ID partitions that may hold data, including uncommitted writes. */
  static LongStream spansEverWritten(long end) {
    return LongStream.rangeClosed(0, spanOf(Math.max(1, end) + SEQS_IN_PART));
  }
}
