package io.kodama.core.gateway;

import io.kodama.core.gateway.connection.ConnectionRegistry;
import io.kodama.core.gateway.ports.GatewayPorts;
import io.kodama.core.gateway.rooms.MembershipReconciler;
import io.kodama.core.gateway.rooms.RoomChangeApplier;
import io.kodama.core.gateway.rooms.RoomFeeds;
import io.kodama.core.gateway.rooms.RoomUpdateReconciler;
import io.kodama.core.gateway.userstate.OwnMarkerSender;
import io.kodama.core.gateway.userstate.PrivateStateSender;
import io.kodama.platform.jobs.JobRunner;
import java.time.Duration;

/** The parts of the gateway that follow the changes of members and users in the change log. */
record ChangeLogConsumers(
    MembershipReconciler memberships,
    RoomUpdateReconciler rooms,
    OwnMarkerSender markers,
    PrivateStateSender state) {

  static ChangeLogConsumers of(
      ConnectionRegistry connections,
      RoomFeeds feeds,
      RoomChangeApplier changes,
      GatewayPorts ports) {
    PrivateStateSender state = new PrivateStateSender(connections, ports.roomChanges().members());
    return new ChangeLogConsumers(
        new MembershipReconciler(connections, feeds, changes, ports),
        new RoomUpdateReconciler(feeds, changes, ports),
        new OwnMarkerSender(connections, ports, state::reloadAll),
        state);
  }

  /** Starts at the end of the log. Call before the first connection is accepted. Blocks. */
  void start(JobRunner jobs, Duration interval) {
    memberships.start(jobs, interval);
    rooms.start(jobs, interval);
    markers.start(jobs, interval);
    state.start(jobs, interval);
  }
}
