package io.kodama.platform.outbound;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Divides a limited number of concurrent calls among keys, such as users or rooms. Once half of the
 * permits are in use, only keys that hold none get one. A few keys with slow calls therefore cannot
 * shut out the others. Thread-safe; never blocks.
 *
 * @param <K> what competes for permits
 */
public final class FairShareLimiter<K> {

  private final int total;
  private final int perKey;
  private final Map<K, Integer> held = new HashMap<>();
  private int used;

  /**
   * @param total the number of permits for all keys together
   * @param perKey the maximum number of permits per key
   */
  public FairShareLimiter(int total, int perKey) {
    this.total = total;
    this.perKey = perKey;
  }

  /** Acquires a permit, or returns false if the key has used its share. */
  public synchronized boolean tryAcquire(K key) {
    if (!admits(key)) {
      return false;
    }
    held.merge(key, 1, Integer::sum);
    used++;
    return true;
  }

  /** Releases a permit that the key holds. */
  public synchronized void release(K key) {
    held.computeIfPresent(key, (_, count) -> count == 1 ? null : count - 1);
    used--;
  }

  /** Returns the keys that hold permits and would not get another one. */
  public synchronized Set<K> saturated() {
    return held.keySet().stream().filter(key -> !admits(key)).collect(Collectors.toSet());
  }

  /** Returns true if no permit is in use. */
  public synchronized boolean isIdle() {
    return used == 0;
  }

  private boolean admits(K key) {
    return used < total && held.getOrDefault(key, 0) < (used < total / 2 ? perKey : 1);
  }
}
