package io.kodama.feature.usage;

import io.kodama.core.presence.Presence;
import io.kodama.core.rest.TimedWaits;
import io.kodama.core.store.Range;
import io.kodama.feature.attachments.StorageUsageStore;
import io.kodama.feature.usage.UsageStore.Activity;
import io.kodama.model.UserId;
import io.kodama.platform.jobs.ItemGuard;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

/**
 * Derives the usage statistics from stored messages, sessions and presence. Everything counts for
 * the day of its own timestamp, so a late run gives the same result. Thread-safe and blocking.
 */
record UsageRecorder(UsageStore store, Presence presence, InstantSource clock) {

  private static final int USER_BATCH_SIZE = 1_000;
  private static final int MESSAGE_BATCH_SIZE = 5_000;
  private static final Duration PRESENCE_TIMEOUT = Duration.ofSeconds(2);

  /**
   * Updates the statistics from up to {@code maxMessages} messages, and returns whether none is
   * left.
   */
  boolean update(int maxMessages) {
    return updateWith(maxMessages, this::count);
  }

  /** Like {@link #update(int)}, for the background job. */
  boolean update(int maxMessages, ItemGuard guard) {
    return updateWith(
        maxMessages,
        batch ->
            guard.run(
                batch,
                range -> "room " + range.roomId(),
                this::count,
                skipped -> store.addMessages(skipped, Map.of())));
  }

  private boolean updateWith(int maxMessages, Consumer<List<Range>> counter) {
    recordVisits();
    store.sampleStorage(
        new StorageUsageStore(store.database()).totalUsage().bytes(), clock.instant());
    return countMessages(maxMessages, counter);
  }

  /** Sessions come first, because a later visit hides the earlier uses of a session. */
  private void recordVisits() {
    for (List<UserId> users : batches(store.listUsersWithUnrecordedUse())) {
      addVisits(store.listSessionUses(users));
    }
    for (List<UserId> users : batches(store.listUsers())) {
      Optional<List<Presence.Status>> statuses =
          TimedWaits.await(presence.statuses(users), PRESENCE_TIMEOUT, "reading presence");
      if (statuses.isEmpty()) {
        return;
      }
      List<Activity> visits = new ArrayList<>();
      for (Presence.Status status : statuses.get()) {
        if (status.lastSeen() != null) {
          visits.add(new Activity(status.userId(), status.lastSeen()));
        }
      }
      addVisits(visits);
    }
  }

  private void addVisits(List<Activity> visits) {
    if (!visits.isEmpty()) {
      store.addVisits(visits);
    }
  }

  private static List<List<UserId>> batches(List<UserId> users) {
    return users.stream().gather(Gatherers.windowFixed(USER_BATCH_SIZE)).toList();
  }

  private boolean countMessages(int maxMessages, Consumer<List<Range>> counter) {
    Deque<Range> uncounted = new ArrayDeque<>(store.listUncounted(maxMessages + 1));
    for (int left = maxMessages; left > 0 && !uncounted.isEmpty(); left -= MESSAGE_BATCH_SIZE) {
      counter.accept(takeBatch(uncounted, Math.min(left, MESSAGE_BATCH_SIZE)));
    }
    return uncounted.isEmpty();
  }

  private void count(List<Range> batch) {
    store.addMessages(batch, store.database().messages().countByAuthorAndDay(batch));
  }

  /** Removes the first positions from the queue. */
  private static List<Range> takeBatch(Deque<Range> queue, int size) {
    List<Range> batch = new ArrayList<>();
    long free = size;
    while (free > 0 && !queue.isEmpty()) {
      Range range = queue.removeFirst();
      long end = Math.min(range.upTo(), range.after() + free);
      batch.add(new Range(range.roomId(), range.after(), end));
      free -= end - range.after();
      if (end < range.upTo()) {
        queue.addFirst(new Range(range.roomId(), end, range.upTo()));
      }
    }
    return batch;
  }
}
