package io.kodama.core.api.history;

import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.store.RoomStore.RoomVersion;
import io.kodama.model.RoomId;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.db.ReadCache;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the messages that a room's recent revisions have changed, so that a change does not evict
 * the cached pages of other messages. This takes one statement per room and version. Thread-safe.
 */
final class RecentChanges {
  static final int MAX_CHANGES = 100;

  private static final int OVERHEAD_BYTES = 200;
  private static final int CHANGE_BYTES = 28;

  /**
   * @param rev the version at which the change was found, which may be later than the change
   */
  private record Change(long seq, long rev) {}

  /** Every change after {@code firstRev} and up to the version, oldest first. */
  record Log(long firstRev, RoomVersion version, List<Change> changes) {

    static Log startingAt(RoomVersion version) {
      return new Log(version.lastRev(), version, List.of());
    }

    /** Returns a revision after which no message of a range has changed. */
    long lastRevOf(long fromSeq, long toSeq) {
      for (Change change : changes.reversed()) {
        if (change.seq() >= fromSeq && change.seq() <= toSeq) {
          return change.rev();
        }
      }
      return firstRev;
    }

    private Log extend(RoomVersion next, List<Long> seqs) {
      List<Change> all = new ArrayList<>(changes);
      all.removeIf(change -> seqs.contains(change.seq()));
      seqs.forEach(seq -> all.add(new Change(seq, next.lastRev())));
      return all.size() > MAX_CHANGES
          ? startingAt(next)
          : new Log(firstRev, next, List.copyOf(all));
    }
  }

  private final ReadCache<RoomId, Log> cache =
      new ReadCache<>(
          HeapShare.RECENT_CHANGE_CACHE,
          log -> OVERHEAD_BYTES + CHANGE_BYTES * log.changes().size());
  private final MessageChangeStore store;

  RecentChanges(MessageChangeStore store) {
    this.store = store;
  }

  /** Returns a log that ends at the membership's version or earlier. Reads nothing. */
  Log known(Membership member) {
    RoomVersion version = member.version();
    Log known = cache.find(member.room().roomId()).orElse(null);
    if (known == null || !known.version().hasSameHistory(version)) {
      known = Log.startingAt(version);
      cache.put(member.room().roomId(), known);
    }
    // A page under a later revision's key must not come from a standby that lacks that revision.
    return known.version().lastRev() > version.lastRev() ? Log.startingAt(version) : known;
  }

  /** Returns a log that ends at the membership's version. */
  Log current(Membership member) {
    RoomId room = member.room().roomId();
    RoomVersion version = member.version();
    Log known = known(member);
    if (known.version().lastRev() == version.lastRev()) {
      return known;
    }
    Log log =
        store
            .listChangedSeqs(room, known.version().lastRev(), version, MAX_CHANGES)
            .map(seqs -> known.extend(version, seqs))
            .orElseGet(() -> Log.startingAt(version));
    cache.put(room, log);
    return log;
  }
}
