package io.kodama.feature.integrations.outgoing;

import io.kodama.core.store.changes.RoomChangeFeed;
import io.kodama.model.RoomId;
import io.kodama.platform.jobs.Job;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/**
 * Queues the managed rooms that have changed for the backend's webhook. Its first run examines all
 * rooms, so a restart loses nothing. Several processes may run it. Not thread-safe; blocks.
 */
public final class ManagedRoomWatcher {
  public static final Job JOB = Job.of("backend-webhook", Duration.ofSeconds(1));

  private static final int BATCH_SIZE = 1_000;

  private final OutgoingWebhookStore webhooks;
  private final InstantSource clock;
  private long cursor = RoomChangeFeed.START;

  public ManagedRoomWatcher(OutgoingWebhookStore webhooks, InstantSource clock) {
    this.webhooks = webhooks;
    this.clock = clock;
  }

  public void runOnce() {
    List<RoomId> changed = new ArrayList<>();
    long next = webhooks.database().roomChanges().readIds(cursor, changed::add);
    for (int from = 0; from < changed.size(); from += BATCH_SIZE) {
      webhooks.wakeBackend(
          changed.subList(from, Math.min(from + BATCH_SIZE, changed.size())), clock.instant());
    }
    cursor = next;
  }
}
