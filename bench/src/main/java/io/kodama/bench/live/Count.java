package io.kodama.bench.live;

import java.util.concurrent.atomic.AtomicLong;

/** Counts the events received on one event loop. Only that loop writes; any thread may read. */
final class Count {

  private final AtomicLong events = new AtomicLong();

  void add(int more) {
    events.setRelease(events.getPlain() + more);
  }

  long events() {
    return events.getAcquire();
  }
}
