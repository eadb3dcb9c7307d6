package io.kodama.core.delivery.redis;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The last envelope heard from each publisher. Forgets the publishers longest silent beyond a
 * bound; that one of them is heard again then counts as a loss, which costs a comparison. Not
 * thread-safe.
 */
public final class Continuity {

  private static final int MAX_PUBLISHERS = 4096;

  private final Map<Long, Long> lastNumbers =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, Long> eldest) {
          return size() > MAX_PUBLISHERS;
        }
      };

  /**
   * Notes an envelope; whether none is missing before it.
   *
   * @param mayJoin whether the first one heard may be any
   */
  boolean follows(long publisher, long number, boolean mayJoin) {
    Long last = lastNumbers.put(publisher, number);
    return last == null ? mayJoin || number == 1 : number == last + 1;
  }
}
