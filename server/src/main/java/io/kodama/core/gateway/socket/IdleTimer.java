package io.kodama.core.gateway.socket;

import java.time.Duration;

/**
 * Measures how long the peer of a connection has been idle. Time is counted in event loop ticks
 * instead of by a clock: a stall of the loop counts as one tick, so a peer is not considered dead
 * merely because its socket was not being read. Confined to the connection's event loop.
 */
public final class IdleTimer {

  /** The action required after a tick. */
  enum Action {
    NOTHING,
    /** The peer has been idle for one heartbeat interval. Send a ping. */
    PING,
    /**
     * One heartbeat interval has passed since the ping, including at least one full tick in which
     * to receive the pong.
     */
    CLOSE
  }

  private final int heartbeat;
  private int ticks;
  private int pingAt;

  /**
   * @param heartbeat the idle time before a ping; at least one tick
   * @param number the connection number. It brings the first ping forward by up to half an
   *     interval, so that thousands of connections opened together are not always pinged together.
   */
  public IdleTimer(Duration heartbeat, Duration tick, long number) {
    this.heartbeat = (int) Math.max(1, heartbeat.dividedBy(tick));
    this.pingAt = this.heartbeat - Math.floorMod(number, (this.heartbeat + 1) / 2);
  }

  /** Resets the timer after inbound data. */
  void reset() {
    ticks = 0;
  }

  /** Advances the timer by one tick. */
  Action tick() {
    ticks++;
    if (ticks == pingAt) {
      pingAt = heartbeat;
      return Action.PING;
    }
    return ticks > 2 * heartbeat ? Action.CLOSE : Action.NOTHING;
  }
}
