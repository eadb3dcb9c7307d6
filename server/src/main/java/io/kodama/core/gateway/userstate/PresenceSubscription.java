package io.kodama.core.gateway.userstate;

import io.kodama.core.presence.Presence.Status;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.protocol.ServerFrames.ErrorSubject;
import io.kodama.model.UserId;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One connection's current presence subscription. Changes can arrive while the initial statuses are
 * still being loaded; a change takes precedence over the older initial status. Confined to the
 * connection's event loop, except where noted.
 */
public final class PresenceSubscription {
  private static final long[] NONE = {};
  private static final Duration RETRY_AFTER = Duration.ofSeconds(2);

  private final GuestFilter guests;

  /** Null once cancelled, because a cancelled subscription may stay referenced for a while. */
  private volatile @Nullable UserConnection connection;

  /** Sorted. Unboxed, because a large team has millions of these entries. */
  private long[] users;

  /** The users whose status changed before the initial statuses were sent, and null afterwards. */
  private @Nullable Set<UserId> changed = new HashSet<>();

  /**
   * @param users without duplicates
   */
  PresenceSubscription(UserConnection connection, List<UserId> users, GuestFilter guests) {
    this.guests = guests;
    this.connection = connection;
    this.users = users.stream().mapToLong(UserId::value).toArray();
    Arrays.sort(this.users);
  }

  public boolean contains(UserId user) {
    return Arrays.binarySearch(users, user.value()) >= 0;
  }

  /** Sends the initial statuses. A hidden user has the status of a user who does not exist. */
  void sendInitial(List<Status> statuses) {
    UserConnection target = connection;
    if (target == null || !guests.appliesTo(target)) {
      sendUnlessChanged(statuses);
      return;
    }
    guests.filter(
        target,
        statuses.stream().map(Status::userId).toList(),
        visible ->
            sendUnlessChanged(statuses.stream().map(status -> mask(status, visible)).toList()),
        this::sendUnavailable);
  }

  private static Status mask(Status status, Set<UserId> visible) {
    return visible.contains(status.userId()) ? status : new Status(status.userId(), false, null);
  }

  void sendUnavailable() {
    UserConnection target = connection;
    if (target != null) {
      target.sendError(
          ErrorCode.BUSY,
          "Presence is temporarily unavailable. Try again later.",
          ErrorSubject.NONE,
          RETRY_AFTER);
    }
  }

  private void sendUnlessChanged(List<Status> statuses) {
    Set<UserId> newer = changed;
    changed = null;
    for (Status status : statuses) {
      if (newer == null || !newer.contains(status.userId())) {
        send(status);
      }
    }
  }

  /** Callable from any thread. */
  void onChange(Status status) {
    UserConnection target = connection;
    if (target != null) {
      target.shard().execute(() -> sendChangeIfVisible(target, status));
    }
  }

  /** Stops sending updates, and returns the users that were watched. */
  List<UserId> cancel() {
    List<UserId> watched = Arrays.stream(users).mapToObj(UserId::new).toList();
    connection = null;
    users = NONE;
    return watched;
  }

  /** Callable from any thread. */
  boolean isCancelled() {
    return connection == null;
  }

  private void sendChangeIfVisible(UserConnection target, Status status) {
    if (!guests.appliesTo(target)) {
      sendChange(status);
      return;
    }
    guests.filter(
        target,
        List.of(status.userId()),
        visible -> {
          if (visible.contains(status.userId())) {
            sendChange(status);
          }
        },
        () -> {});
  }

  private void sendChange(Status status) {
    if (changed != null) {
      changed.add(status.userId());
    }
    send(status);
  }

  private void send(Status status) {
    UserConnection target = connection;
    if (target != null) {
      target.send(ServerFrames.presence(status.userId(), status.online(), status.lastSeen()));
    }
  }
}
