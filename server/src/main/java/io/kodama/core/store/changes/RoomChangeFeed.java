package io.kodama.core.store.changes;

import io.kodama.core.store.changes.RoomScan.Snapshot;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Database;
import io.kodama.platform.runtime.ChangeSignal;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reports which rooms have changed, whichever process changed them. It costs writers nothing, and
 * no writer can omit it.
 *
 * <p>Each consumer keeps a cursor, and all share the scans of the database. The feed keeps about
 * 150 bytes for each room. It reports all rooms on the first read, after a failover and once an
 * hour. Thread-safe; blocks.
 */
public final class RoomChangeFeed {

  /** The cursor of a consumer's first read. */
  public static final long START = 0;

  private static final Duration FULL_SCAN_INTERVAL = Duration.ofHours(1);

  /**
   * A scan is reused for one {@link #REUSE_STEP} per this many rooms, which limits scans to about
   * 1% of a core.
   */
  private static final int ROOMS_PER_STEP = 5_000;

  private static final Duration REUSE_STEP = Duration.ofMillis(200);
  private static final Duration MAX_REUSE = Duration.ofSeconds(1);

  /**
   * @param state null for a deleted room
   * @param scan the number of the scan that found this state
   */
  private record Version(@Nullable RoomState state, long scan) {}

  private final Function<@Nullable Snapshot, RoomScan> scanner;
  private final Supplier<ChangeSignal> commits;
  private final LongSupplier nanoTime;
  private final AtomicLong startedScans = new AtomicLong();

  /** In the order of their last change. Deleted rooms remain until the next full scan. */
  private final SequencedMap<RoomId, Version> versions = new LinkedHashMap<>();

  private @Nullable Snapshot snapshot;
  private long roomCount;
  private long lastScan;
  private long lastFullScan;
  private long lastMemberChange;
  private long scanNanos;
  private long fullScanNanos;

  public RoomChangeFeed(Database database) {
    this(previous -> RoomScan.run(database, previous), database::commits, System::nanoTime);
  }

  RoomChangeFeed(
      Function<@Nullable Snapshot, RoomScan> scanner,
      Supplier<ChangeSignal> commits,
      LongSupplier nanoTime) {
    this.scanner = scanner;
    this.commits = commits;
    this.nanoTime = nanoTime;
  }

  /** Returns the signal on which consumers wait. See {@link Database#commits()}. */
  public ChangeSignal commits() {
    return commits.get();
  }

  /**
   * Returns a cursor that only results which include all commits up to now will exceed. Does not
   * block.
   */
  public long now() {
    return startedScans.get();
  }

  /**
   * Returns the changes after a cursor. With thousands of rooms, the result can be up to a second
   * old.
   */
  public synchronized ChangedRooms read(long cursor) {
    long reuseNanos =
        Math.min(roomCount / ROOMS_PER_STEP * REUSE_STEP.toNanos(), MAX_REUSE.toNanos());
    return snapshot != null && nanoTime.getAsLong() - scanNanos < reuseNanos
        ? changesAfter(cursor, true)
        : readLatest(cursor);
  }

  /** Returns the changes after a cursor, including every commit before this call. */
  public synchronized ChangedRooms readLatest(long cursor) {
    startedScans.incrementAndGet();
    long nowNanos = nanoTime.getAsLong();
    if (snapshot == null
        || nowNanos - fullScanNanos >= FULL_SCAN_INTERVAL.toNanos()
        || !scanChanges(snapshot)) {
      scanAll();
      fullScanNanos = nowNanos;
    }
    scanNanos = nowNanos;
    return changesAfter(cursor, false);
  }

  /** Returns false if changes may be missing. */
  private boolean scanChanges(Snapshot previous) {
    RoomScan scan = scanner.apply(previous);
    apply(scan);
    // The counts differ if a room was deleted and purged between two scans.
    return scan.snapshot().follows(previous) && scan.snapshot().roomCount() == roomCount;
  }

  private void scanAll() {
    snapshot = null; // if the scan fails, the next read repeats it
    RoomScan scan = scanner.apply(null);
    versions.clear();
    roomCount = 0;
    apply(scan);
    lastFullScan = lastScan;
  }

  private void apply(RoomScan scan) {
    lastScan = startedScans.get();
    scan.written().forEach(this::update);
    scan.deleted().forEach(room -> update(room, null));
    snapshot = scan.snapshot();
  }

  private void update(RoomId room, @Nullable RoomState state) {
    Version known = versions.get(room);
    RoomState before = known == null ? null : known.state();
    if (Objects.equals(before, state)) {
      return;
    }
    versions.putLast(room, new Version(state, lastScan));
    if (before == null || state == null || before.stateRev() != state.stateRev()) {
      lastMemberChange = lastScan;
    }
    if (before == null) {
      roomCount++;
    } else if (state == null) {
      roomCount--;
    }
  }

  private ChangedRooms changesAfter(long cursor, boolean stale) {
    Map<RoomId, RoomState> rooms = new HashMap<>();
    Set<RoomId> deleted = new HashSet<>();
    for (var entry : versions.reversed().entrySet()) {
      Version version = entry.getValue();
      if (version.scan() <= cursor) {
        break;
      }
      if (version.state() == null) {
        deleted.add(entry.getKey());
      } else {
        rooms.put(entry.getKey(), version.state());
      }
    }
    return new ChangedRooms(
        rooms, deleted, lastFullScan > cursor, lastMemberChange > cursor, stale, lastScan);
  }
}
