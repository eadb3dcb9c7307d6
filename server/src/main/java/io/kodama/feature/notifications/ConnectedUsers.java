package io.kodama.feature.notifications;

import io.kodama.core.presence.Presence;
import io.kodama.core.presence.Presence.Status;
import io.kodama.model.UserId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The users with a connected device, which may show a message without a push notification. */
record ConnectedUsers(Set<UserId> users) {

  private static final Logger LOG = LoggerFactory.getLogger(ConnectedUsers.class);
  private static final long TIMEOUT_MILLIS = 3_000;

  /**
   * Returns the connected users. If presence is unavailable, all count as connected, so every
   * user's devices get time to show the message.
   */
  static ConnectedUsers among(Set<UserId> users, Presence presence) throws InterruptedException {
    if (users.isEmpty()) {
      return new ConnectedUsers(Set.of());
    }
    try {
      List<Status> statuses =
          presence.statuses(users).toCompletableFuture().get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
      return new ConnectedUsers(
          statuses.stream().filter(Status::online).map(Status::userId).collect(Collectors.toSet()));
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("Failed to look up which users are online: {}", e.toString());
      return new ConnectedUsers(users);
    }
  }
}
