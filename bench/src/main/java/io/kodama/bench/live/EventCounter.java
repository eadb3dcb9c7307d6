package io.kodama.bench.live;

import java.util.concurrent.atomic.AtomicLong;

/** Counts the events received on one event loop. Only that loop writes; any thread may read. */
final class EventCounter {

  private final AtomicLong events = new AtomicLong();

  void add(int delta) {
    events.setRelease(events.getPlain() + delta);
  }

  long events() {
    return events.getAcquire();
  }
}
