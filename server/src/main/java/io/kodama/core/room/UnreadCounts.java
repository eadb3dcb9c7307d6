package io.kodama.core.room;

import io.kodama.core.store.RoomStore.RoomVersion;
import io.kodama.core.store.postgres.columns.MessageDetailsCodec;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.db.ReadCache;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Counts unread messages from the authors of a room's newest messages. Those are the same for all
 * members, so they are cached by the room's version, and only new ones are read. Thread-safe.
 */
final class UnreadCounts {

  /** The database counts a longer range, for which it has cheaper plans. At most 64. */
  static final int MAX_MESSAGES = 50;

  /** The cache's key and node, and the objects of a tail. */
  private static final int OVERHEAD_BYTES = 200;

  /**
   * A room's newest messages at a version. Index and bit 0 are the last message.
   *
   * @param authors 0 for a message that is also unread for its author
   * @param skipped a bit for each message that is never unread, such as a deleted one
   */
  @SuppressWarnings("ArrayRecordComponent")
  private record Tail(RoomVersion version, long[] authors, long skipped) {

    /** Returns the position before its first message. */
    long start() {
      return version.lastSeq() - authors.length;
    }

    long countUnread(UserId user, long readSeq) {
      long count = 0;
      for (int i = 0; i < version.lastSeq() - readSeq; i++) {
        if (authors[i] != user.value() && (skipped >>> i & 1) == 0) {
          count++;
        }
      }
      return count;
    }
  }

  /**
   * The part of a room that must be read.
   *
   * @param ownUnreadUntil the time before which messages are also unread for their authors
   * @param known the cached messages before that part, if any
   */
  record Gap(
      RoomVersion version, long readSeq, @Nullable Instant ownUnreadUntil, @Nullable Tail known) {

    /** Authors never change. */
    long authorsAfter() {
      return known == null ? readSeq : known.version().lastSeq();
    }

    long skippedAfter() {
      return known == null || known.version().lastRev() == version.lastRev()
          ? authorsAfter()
          : start();
    }

    private long start() {
      return known == null ? readSeq : Math.max(known.start(), version.lastSeq() - MAX_MESSAGES);
    }
  }

  private final ReadCache<RoomId, Tail> cache =
      new ReadCache<>(
          HeapShare.UNREAD_COUNT_CACHE,
          tail -> OVERHEAD_BYTES + Long.BYTES * tail.authors().length);

  /** Counts in the rooms of one user. Used by one request. */
  final class Batch {
    private final UserId user;
    private final Map<RoomId, Long> counts = new HashMap<>();
    private final Map<RoomId, Gap> gaps = new HashMap<>();

    Batch(UserId user) {
      this.user = user;
    }

    /**
     * Adds a room with 1 to {@link #MAX_MESSAGES} messages after the read marker, none of which has
     * expired or is in an external store.
     */
    void add(RoomId room, RoomVersion version, long readSeq, @Nullable Instant ownUnreadUntil) {
      Tail known = cache.find(room).orElse(null);
      if (known == null
          || !known.version().hasSameHistory(version)
          || known.start() > readSeq
          || known.version().lastSeq() > version.lastSeq()
          || known.version().lastSeq() < readSeq) {
        gaps.put(room, new Gap(version, readSeq, ownUnreadUntil, null));
      } else if (known.version().lastSeq() < version.lastSeq()
          || known.version().lastRev() != version.lastRev()) {
        gaps.put(room, new Gap(version, readSeq, ownUnreadUntil, known));
      } else {
        counts.put(room, known.countUnread(user, readSeq));
      }
    }

    /** Returns the rooms that {@link #fill} must complete. */
    Map<RoomId, Gap> gaps() {
      return gaps;
    }

    /** Reads the columns of {@code find_last_messages} for a gap. */
    void fill(RoomId room, ResultSet row) throws SQLException {
      Gap gap = Objects.requireNonNull(gaps.get(room));
      long lastSeq = gap.version().lastSeq();
      long[] authors = new long[(int) (lastSeq - gap.start())];
      long skipped = 0;
      if (gap.known() != null) {
        int added = (int) (lastSeq - gap.authorsAfter());
        System.arraycopy(gap.known().authors(), 0, authors, added, authors.length - added);
        skipped = gap.skippedAfter() == gap.authorsAfter() ? gap.known().skipped() << added : 0;
      }
      Long[] seqs = longs(row, "author_seqs");
      Long[] ids = longs(row, "author_ids");
      for (int i = 0; i < seqs.length; i++) {
        authors[(int) (lastSeq - seqs[i])] = ids[i];
      }
      for (long seq : longs(row, "skipped_seqs")) {
        skipped |= 1L << (lastSeq - seq);
      }
      Tail tail = new Tail(gap.version(), authors, skipped);
      counts.put(room, tail.countUnread(user, gap.readSeq()));
      // A failover can undo a newer change, and a promoted standby keeps its start time.
      if (row.getLong("skipped_rev") <= gap.version().lastRev()) {
        cache.put(room, tail);
      }
    }

    /** Returns the count of each added room. */
    Map<RoomId, Long> counts() {
      return counts;
    }
  }

  Batch of(UserId user) {
    return new Batch(user);
  }

  private static Long[] longs(ResultSet row, String label) throws SQLException {
    return MessageDetailsCodec.readLongArray(row, row.findColumn(label));
  }
}
