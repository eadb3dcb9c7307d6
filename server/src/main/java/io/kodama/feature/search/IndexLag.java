package io.kodama.feature.search;

import io.kodama.platform.runtime.ChangeSignal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an index may lack messages that should be searchable by now. The indexer's thread
 * reports its progress, and any thread may ask.
 */
final class IndexLag {

  /** The API promises two seconds, which include the wait for the indexer's next run. */
  static final Duration TOLERANCE = Duration.ofSeconds(1);

  private final ChangeSignal changes;
  private final InstantSource clock;
  private Instant passStart;
  private ChangeSignal.Change changeDuringPass;

  /** The index has the messages from before this time. Null while the indexer is idle. */
  private volatile @Nullable Instant indexedUntil;

  /** The first change since the start of the last pass that has ended. */
  private volatile ChangeSignal.@Nullable Change unindexed;

  IndexLag(ChangeSignal changes, InstantSource clock) {
    this.changes = changes;
    this.clock = clock;
    this.passStart = clock.instant();
    this.changeDuringPass = changes.next();
  }

  /** A run that fails or pauses never ends, so its lag grows. */
  void onRunStarted() {
    if (indexedUntil == null) {
      indexedUntil = clock.instant();
    }
  }

  void onPassStarted() {
    passStart = clock.instant();
    changeDuringPass = changes.next();
  }

  void onPassEnded() {
    indexedUntil = passStart;
    unindexed = changeDuringPass;
  }

  /** After a long pass, the lag remains until the next one has indexed what arrived meanwhile. */
  void onRunEnded() {
    if (!isExcessive()) {
      indexedUntil = null;
    }
  }

  boolean isExcessive() {
    Instant until = indexedUntil;
    ChangeSignal.Change change = unindexed;
    return until != null
        && (change == null || change.hasOccurred())
        && clock.millis() - until.toEpochMilli() > TOLERANCE.toMillis();
  }
}
