package io.kodama.core.store.postgres;

/**
 * How many drafts one transaction takes to the remote store. Rooms may be locked for a few seconds
 * only, and a store that has just come back is slow: what is too much for that time would be tried
 * again and again. So half as many are tried after a failure, and twice as many after a success.
 * Any thread; it does no harm when two speak at once.
 */
final class RemotePace {

  /** A store that does not take these is away: fewer would only make the rest wait afterwards. */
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
