package io.kodama.core.gateway;

import java.time.Duration;

/**
 * How long the other end of a connection has said nothing, counted in the ticks of the event loop
 * that listens to it and not by a clock: when the loop itself stood still, the whole stop counts as
 * one tick, and nobody is taken for dead who merely was not listened to. On the connection's loop
 * only.
 */
final class Silence {

  /** What a tick calls for. */
  enum Due {
    NOTHING,
    /** Quiet for a heartbeat: ask whether anybody is there. */
    PING,
    /** A heartbeat has passed since the ping, and at least one whole tick to hear the answer. */
    CLOSE
  }

  private final int heartbeat;
  private int ticks;
  private int pingAt;

  /**
   * @param heartbeat how long one may be silent before being asked; at least one tick
   * @param number of the connection. The first ping comes early by up to half a heartbeat, so that
   *     thousands who came in one moment are not asked in one moment for ever after.
   */
  Silence(Duration heartbeat, Duration tick, long number) {
    this.heartbeat = (int) Math.max(1, heartbeat.dividedBy(tick));
    this.pingAt = this.heartbeat - Math.floorMod(number, (this.heartbeat + 1) / 2);
  }

  /** Something was heard. */
  void broken() {
    ticks = 0;
  }

  /** Another tick has passed. */
  Due tick() {
    ticks++;
    if (ticks == pingAt) {
      pingAt = heartbeat;
      return Due.PING;
    }
    return ticks > 2 * heartbeat ? Due.CLOSE : Due.NOTHING;
  }
}
