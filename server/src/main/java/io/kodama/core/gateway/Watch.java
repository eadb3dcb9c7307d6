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
final class Watch {

  private final Connection connection;
  private final Set<UserId> users;
  private final Set<UserId> changed = new HashSet<>();
  private boolean stated;
  private boolean ended;

  Watch(Connection connection, Set<UserId> users) {
    this.connection = connection;
    this.users = users;
  }

  Connection connection() {
    return connection;
  }

  /** Returns the watched users in request order. */
  Set<UserId> users() {
    return users;
  }

  /** Sends the initial statuses. */
  void state(List<Status> statuses) {
    stated = true;
    for (Status status : statuses) {
      if (!changed.contains(status.userId())) {
        tell(status);
      }
    }
    changed.clear();
  }

  void change(Status status) {
    if (!stated) {
      changed.add(status.userId());
    }
    tell(status);
  }

  /** Stops sending updates. */
  void end() {
    ended = true;
  }

  private void tell(Status status) {
    if (!ended) {
      connection.send(ServerFrames.presence(status.userId(), status.online(), status.lastSeen()));
    }
  }
}
