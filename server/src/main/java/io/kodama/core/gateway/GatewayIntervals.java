package io.kodama.core.gateway;

import java.time.Duration;

/**
 * The periods of the gateway's background tasks.
 *
 * @param tick how often each connection checks its deadlines, token and heartbeat
 * @param reconcile see {@link GatewayReconciler}
 * @param archive see {@link ArchivedRooms}
 * @param departures see {@link MemberRemovalPoller}
 * @param appearances see {@link ProfileChangePoller}
 * @param watchers how often a changed number of live event subscribers is published
 * @param calls how often calls are reconciled with the database
 */
record GatewayIntervals(
    Duration tick,
    Duration reconcile,
    Duration archive,
    Duration departures,
    Duration appearances,
    Duration watchers,
    Duration calls) {

  static final GatewayIntervals DEFAULT =
      new GatewayIntervals(
          Duration.ofSeconds(1),
          Duration.ofSeconds(3),
          Duration.ofSeconds(5),
          Duration.ofSeconds(1),
          Duration.ofMillis(500),
          Duration.ofSeconds(5),
          Duration.ofSeconds(2));
}
