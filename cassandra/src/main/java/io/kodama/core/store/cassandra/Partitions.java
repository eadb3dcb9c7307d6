package io.kodama.core.store.cassandra;

import io.kodama.core.store.MessagePlace;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * How rooms are divided. Partitions stay below some ten megabytes, as Cassandra likes them: ten
 * thousand messages of a kilobyte, or a million client ids.
 */
final class Partitions {

  /** Of {@code messages}. */
  record Part(RoomId room, long part) {

    static Part of(MessagePlace place) {
      return new Part(place.roomId(), partOf(place.seq()));
    }
  }

  /** Of {@code client_ids}. */
  record Span(RoomId room, long span) {

    static Span of(MessagePlace place) {
      return new Span(place.roomId(), spanOf(place.seq()));
    }
  }

  /** Of {@code changes}. */
  record Revs(RoomId room, long part) {

    static Revs of(Message changed) {
      return new Revs(changed.roomId(), partOf(changed.revision().rev()));
    }

    /** Those after one {@code rev} and up to another. */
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
   * With the one behind the end: what came to no commit may lie there. No write is longer than a
   * part.
   */
  static LongStream partsEverWritten(long end) {
    return LongStream.rangeClosed(0, partOf(Math.max(1, end)) + 1);
  }

  /** The same. */
  static LongStream spansEverWritten(long end) {
    return LongStream.rangeClosed(0, spanOf(Math.max(1, end) + SEQS_IN_PART));
  }
}
