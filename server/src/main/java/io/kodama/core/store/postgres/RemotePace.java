package io.kodama.core.store.postgres;

/**
 * Adapts the number of drafts that one transaction writes to the external store. Rooms may stay
 * locked for only a few seconds, and a store that has just recovered is slow, so an oversized batch
 * would fail repeatedly. The size is halved after a failure and doubled after a success.
 * Thread-safe; races are harmless.
 */
final class RemotePace {

  /**
   * A store that cannot handle this many is down. Smaller batches would only delay the backlog
   * afterwards.
   */
  static final int LEAST = 32;

  private volatile int most = Integer.MAX_VALUE;

  int most() {
    return most;
  }

  void failed(int drafts) {
    most = Math.max(LEAST, drafts / 2);
  }

  void succeeded(int drafts) {
    int before = most;
    if (drafts >= before) {
      most = before > Integer.MAX_VALUE / 2 ? Integer.MAX_VALUE : before * 2;
    }
  }
}
