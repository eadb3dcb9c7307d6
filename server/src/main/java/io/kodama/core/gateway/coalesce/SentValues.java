package io.kodama.core.gateway.coalesce;

import java.util.HashMap;
import java.util.Map;

/**
 * The values that clients have recently received, so that a job need not repeat a hint that
 * arrived. Forgetting a value causes at most a duplicate frame. Not thread-safe.
 */
public final class SentValues<K, V> {

  private static final int RUNS_PER_GENERATION = 3;
  private static final int MAX_GENERATION_SIZE = 100_000;

  private Map<K, V> current = new HashMap<>();
  private Map<K, V> previous = new HashMap<>();
  private int runs;

  public void put(K key, V value) {
    current.put(key, value);
    if (current.size() == MAX_GENERATION_SIZE) {
      rotate();
    }
  }

  public boolean isLatest(K key, V value) {
    return value.equals((current.containsKey(key) ? current : previous).get(key));
  }

  /** Counts a run of the job, and forgets old values. */
  public void endRun() {
    if (++runs == RUNS_PER_GENERATION) {
      rotate();
    }
  }

  private void rotate() {
    previous = current;
    current = new HashMap<>();
    runs = 0;
  }
}
