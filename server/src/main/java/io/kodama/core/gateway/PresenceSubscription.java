package io.kodama.core.gateway;

import io.kodama.core.presence.Presence.Status;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.model.UserId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * One connection's current presence subscription. Changes can arrive while the initial statuses are
 * still being loaded; a change takes precedence over the older initial status. Confined to the
 * connection's event loop.
 */
final class PresenceSubscription {

  private final GatewayConnection connection;
  private final Set<UserId> users;
  private final Set<UserId> changed = new HashSet<>();
  private boolean initialized;
  private boolean cancelled;

  PresenceSubscription(GatewayConnection connection, Set<UserId> users) {
    this.connection = connection;
    this.users = users;
  }

  GatewayConnection connection() {
    return connection;
  }

  /** Returns the watched users in request order. */
  Set<UserId> users() {
    return users;
  }

  /** Sends the initial statuses. */
  void sendInitial(List<Status> statuses) {
    initialized = true;
    for (Status status : statuses) {
      if (!changed.contains(status.userId())) {
        send(status);
      }
    }
    changed.clear();
  }

  void onChange(Status status) {
    if (!initialized) {
      changed.add(status.userId());
    }
    send(status);
  }

  /** Stops sending updates. */
  void cancel() {
    cancelled = true;
  }

  private void send(Status status) {
    if (!cancelled) {
      connection.send(ServerFrames.presence(status.userId(), status.online(), status.lastSeen()));
    }
  }
}
