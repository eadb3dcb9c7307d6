package io.kodama.core.gateway;

import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.ProfileStore.Shown;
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
final class Appearances implements AutoCloseable {

  /** Longer than a change takes to commit. */
  private static final Duration OVERLAP = Duration.ofSeconds(10);

  private static final int PEOPLE_AT_ONCE = 200;

  private final Connections connections;
  private final ProfileStore profiles;
  private final PeriodicTask looking;
  private Map<UserId, Instant> told = Map.of();
  private long lookedNanos = System.nanoTime();

  Appearances(Connections connections, ProfileStore profiles, Duration period) {
    this.connections = connections;
    this.profiles = profiles;
    this.looking = new PeriodicTask("appearances", period, this::look);
  }

  void start() {
    looking.startLater();
  }

  @Override
  public void close() {
    looking.close();
  }

  private void look() {
    long now = System.nanoTime();
    List<Shown> lately = profiles.shownLately(OVERLAP.plusNanos(now - lookedNanos));
    List<UserId> news =
        lately.stream()
            .filter(shown -> !shown.at().equals(told.get(shown.userId())))
            .map(Shown::userId)
            .toList();
    for (int from = 0; from < news.size(); from += PEOPLE_AT_ONCE) {
      tell(news.subList(from, Math.min(news.size(), from + PEOPLE_AT_ONCE)));
    }
    told = lately.stream().collect(Collectors.toMap(Shown::userId, Shown::at));
    lookedNanos = now;
  }

  private void tell(List<UserId> users) {
    byte[] frame = ServerFrames.people(profiles.people(users));
    for (LoopShard shard : connections.shards()) {
      shard.execute(() -> shard.forEach(connection -> connection.tellOfPeople(frame)));
    }
  }
}
