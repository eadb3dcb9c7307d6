package io.kodama.platform.db;

import io.kodama.platform.runtime.ClusterClock;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/** Keeps a {@link ClusterClock} at the database's time. Thread-safe. */
public final class DatabaseClock {

  private final Database database;
  private volatile InstantSource source = InstantSource.system();

  DatabaseClock(Database database) {
    this.database = database;
  }

  /** Sets a clock to the database's time, now and with each poll of the commit monitor. Blocks. */
  public void synchronize(ClusterClock follower) {
    source = follower;
    for (int sample = 0; sample < 3; sample++) { // The first queries of a process are slow.
      new CommitQuery(database).observe(null, List.of());
    }
  }

  /** Returns the {@linkplain #synchronize synchronized} clock, or else the machine's. */
  public InstantSource source() {
    return source;
  }

  void adjust(long requestedNanos, Instant time) {
    if (source instanceof ClusterClock follower) {
      follower.adjust(requestedNanos, time);
    }
  }
}
