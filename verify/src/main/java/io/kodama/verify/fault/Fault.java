package io.kodama.verify.fault;

import java.time.Duration;
import java.util.Set;

/** A fault injected into one or more nodes of a cluster. Immutable and thread-safe. */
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

  /** Returns a human-readable name of the target. */
  String target();

  /** Returns the nodes that no other fault may affect at the same time. */
  Set<String> touches();

  /** Returns the time from {@link #begin} to {@link #heal}, or zero for an instantaneous fault. */
  Duration lasts();

  /**
   * Returns whether recovery is measured from the start of the fault, as for a kill that a
   * supervisor responds to immediately. Otherwise it is measured from the end of {@link #heal}.
   */
  default boolean countsFromBeginning() {
    return false;
  }

  /** Injects the fault. */
  void begin(Site site);

  /** Reverts the fault. Stopped processes are launched without waiting for them to be ready. */
  default void heal(Site site) {}
}
