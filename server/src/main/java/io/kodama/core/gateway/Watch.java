package io.kodama.core.gateway;

import io.kodama.core.presence.Presence.Status;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.model.UserId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The users whose presence one connection watches: its latest list. The first states are asked for
 * while changes come in already; a change wins over the older state. On the connection's loop.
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

  /** In the order asked for. */
  Set<UserId> users() {
    return users;
  }

  /** The states at the beginning. */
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

  /** Nothing more is told. */
  void end() {
    ended = true;
  }

  private void tell(Status status) {
    if (!ended) {
      connection.send(ServerFrames.presence(status.userId(), status.online(), status.lastSeen()));
    }
  }
}
