package io.kodama.core.gateway;

import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.ProfileStore.ProfileChange;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.PeriodicTask;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Notifies subscribed connections when a user's name, avatar or status changes on any server. Each
 * gateway polls the store twice a second on a virtual thread and sends the changes in batches.
 */
final class ProfileChangePoller implements AutoCloseable {

  /** Longer than a change takes to commit. */
  private static final Duration OVERLAP = Duration.ofSeconds(10);

  private static final int BATCH_SIZE = 200;

  private final ConnectionRegistry connections;
  private final ProfileStore profiles;
  private final PeriodicTask pollTask;
  private Map<UserId, Instant> published = Map.of();
  private long lastPollNanos = System.nanoTime();

  ProfileChangePoller(ConnectionRegistry connections, ProfileStore profiles, Duration period) {
    this.connections = connections;
    this.profiles = profiles;
    this.pollTask = new PeriodicTask("appearances", period, this::poll);
  }

  void start() {
    pollTask.startDelayed();
  }

  @Override
  public void close() {
    pollTask.close();
  }

  private void poll() {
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
    byte[] frame = ServerFrames.people(profiles.findUserProfiles(users));
    for (LoopShard shard : connections.shards()) {
      shard.execute(() -> shard.forEach(connection -> connection.sendProfileChanges(frame)));
    }
  }
}
