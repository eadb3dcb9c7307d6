package io.kodama.verify.fault;

import java.time.Duration;
import java.util.Set;

/** Something bad that is done to one part of a cluster, or to some. A value; any thread. */
public sealed interface Fault
    permits ClientTrouble,
        ClockJump,
        DbCut,
        DbFull,
        DbSlow,
        Kill,
        NetTrouble,
        NginxReload,
        Pause,
        RabbitAlarm,
        RabbitDown,
        RedisFlush,
        Restart,
        RollingUpgrade {

  /** What it is done to, for people. */
  String target();

  /** The parts that no other fault may be done to meanwhile. */
  Set<String> touches();

  /** From {@link #begin} to {@link #heal}; zero for what is over at once. */
  Duration lasts();

  /**
   * Whether recovery counts from the beginning, as after a kill that a supervisor answers at once;
   * otherwise from the end of {@link #heal}.
   */
  default boolean countsFromBeginning() {
    return false;
  }

  /** Does it. */
  void begin(Site site);

  /** Undoes it; what has to start again is launched and not waited for. */
  default void heal(Site site) {}
}
