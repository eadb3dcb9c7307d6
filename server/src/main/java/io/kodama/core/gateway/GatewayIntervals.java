package io.kodama.core.gateway;

import io.kodama.core.gateway.call.CallRouter;
import io.kodama.core.gateway.live.LiveEventService;
import io.kodama.core.gateway.rooms.ArchivedRooms;
import io.kodama.core.gateway.rooms.GatewayReconciler;
import io.kodama.core.gateway.rooms.MembershipReconciler;
import io.kodama.core.gateway.userstate.ProfileChangePoller;
import java.time.Duration;

/**
 * The periods of the gateway's background tasks.
 *
 * @param tick how often each connection checks its deadlines, token and heartbeat
 * @param reconcile see {@link GatewayReconciler}
 * @param archive see {@link ArchivedRooms}
 * @param members see {@link ChangeLogConsumers}
 * @param appearances see {@link ProfileChangePoller}
 * @param watchers how often a changed number of live event subscribers is published
 * @param calls how often calls are reconciled with the database
 * @param feedRetention see {@code RoomFeeds#releaseLater}
 */
record GatewayIntervals(
    Duration tick,
    Duration reconcile,
    Duration archive,
    Duration members,
    Duration appearances,
    Duration watchers,
    Duration calls,
    Duration feedRetention) {

  static final GatewayIntervals DEFAULT =
      new GatewayIntervals(
          Duration.ofSeconds(1),
          GatewayReconciler.JOB.interval(),
          ArchivedRooms.JOB.interval(),
          MembershipReconciler.JOB.interval(),
          ProfileChangePoller.JOB.interval(),
          LiveEventService.COUNTS.interval(),
          CallRouter.JOB.interval(),
          Duration.ofSeconds(10));
}
