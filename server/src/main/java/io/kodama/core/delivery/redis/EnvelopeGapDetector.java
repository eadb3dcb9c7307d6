package io.kodama.core.delivery.redis;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Detects gaps by tracking the last envelope number of each publisher. Above a size limit, the
 * least recently seen publisher is evicted. Its next envelope then counts as a loss, which causes a
 * reconciliation. Not thread-safe.
 */
public final class EnvelopeGapDetector {

  private static final int MAX_PUBLISHERS = 4096;

  private final Map<Long, Long> lastNumbers =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, Long> eldest) {
          return size() > MAX_PUBLISHERS;
        }
      };

  /**
   * Records an envelope and returns whether none is missing before it.
   *
   * @param allowsAnyStart whether the first envelope seen from a publisher may have any number
   */
  boolean recordAndCheck(long publisher, long number, boolean allowsAnyStart) {
    Long last = lastNumbers.put(publisher, number);
    return last == null ? allowsAnyStart || number == 1 : number == last + 1;
  }
}
