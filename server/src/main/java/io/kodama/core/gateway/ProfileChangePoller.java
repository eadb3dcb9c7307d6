package io.kodama.core.gateway;

import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.ProfileStore.ProfileChange;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.model.UserId;
import io.kodama.platform.jobs.Job;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Notifies subscribed connections when a user's name, avatar or status changes on any server. Each
 * gateway polls the store up to twice a second and sends the changes in batches.
 */
final class ProfileChangePoller {

  /** Longer than a change takes to commit. */
  private static final Duration OVERLAP = Duration.ofSeconds(10);

  private static final int BATCH_SIZE = 200;

  static final Job JOB =
      Job.delayed("profile-changes", Duration.ofMillis(500)).formerly("appearances");

  private final ConnectionRegistry connections;
  private final ProfileStore profiles;
  private final GuestFilter guests;
  private Map<UserId, Instant> published = Map.of();
  private long lastPollNanos = System.nanoTime();

  ProfileChangePoller(ConnectionRegistry connections, ProfileStore profiles, GuestFilter guests) {

    this.connections = connections;
    this.profiles = profiles;
    this.guests = guests;
  }

  void poll() {
    long now = System.nanoTime();
    List<ProfileChange> recent = profiles.listRecentChanges(OVERLAP.plusNanos(now - lastPollNanos));
    List<UserId> changed =
        recent.stream()
            .filter(change -> !change.at().equals(published.get(change.userId())))
            .map(ProfileChange::userId)
            .toList();
    for (int from = 0; from < changed.size(); from += BATCH_SIZE) {
      publish(changed.subList(from, Math.min(changed.size(), from + BATCH_SIZE)));
    }
    published = recent.stream().collect(Collectors.toMap(ProfileChange::userId, ProfileChange::at));
    lastPollNanos = now;
  }

  private void publish(List<UserId> users) {
    List<UserProfile> changed = profiles.findUserProfiles(users);
    byte[] frame = ServerFrames.people(changed);
    Consumer<GatewayConnection> send =
        connection -> {
          if (!connection.wantsProfileChanges()) {
            return;
          }
          if (guests.appliesTo(connection)) {
            guests.filter(
                connection, users, visible -> sendOnly(connection, changed, visible), () -> {});
          } else {
            connection.send(frame);
          }
        };
    for (LoopShard shard : connections.shards()) {
      shard.execute(() -> shard.forEach(send));
    }
  }

  private static void sendOnly(
      GatewayConnection connection, List<UserProfile> changed, Set<UserId> visible) {
    List<UserProfile> shown =
        changed.stream().filter(one -> visible.contains(one.user().userId())).toList();
    if (!shown.isEmpty()) {
      connection.send(ServerFrames.people(shown));
    }
  }
}
