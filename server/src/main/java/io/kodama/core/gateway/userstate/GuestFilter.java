package io.kodama.core.gateway.userstate;

import io.kodama.core.auth.AccessTokens;
import io.kodama.core.user.UserVisibility;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.capacity.SharedByteBudget;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies {@link UserVisibility} to the frames about users that a guest receives. The store is
 * queried for each frame, so there is no cache to invalidate. Queries are batched on one virtual
 * thread, which preserves the order of the frames. Thread-safe.
 */
public final class GuestFilter {
  private static final Logger LOG = LoggerFactory.getLogger(GuestFilter.class);
  private static final int BATCH_SIZE = 200;

  /** The approximate memory of a check, and of each user in it. */
  private static final int BYTES_PER_ITEM = 96;

  private record Check(
      UserConnection connection,
      UserId guest,
      Collection<UserId> users,
      Consumer<Set<UserId>> onResult,
      Runnable onFailure) {

    long bytes() {
      return (1L + users.size()) * BYTES_PER_ITEM;
    }
  }

  private final UserVisibility visibility;
  private final AccessTokens tokens;
  private final Executor virtualThreads;
  private final BlockingQueue<Check> waiting = new LinkedBlockingQueue<>();

  /** Bounds {@link #waiting}. A check beyond its guest's share fails at once. */
  private final SharedByteBudget budget =
      new SharedByteBudget(HeapShare.GUEST_CHECKS.bytes(), HeapShare.GUEST_CHECKS.bytes() / 8);

  private final AtomicBoolean running = new AtomicBoolean();

  public GuestFilter(UserVisibility visibility, AccessTokens tokens, Executor virtualThreads) {
    this.visibility = visibility;
    this.tokens = tokens;
    this.virtualThreads = virtualThreads;
  }

  /** Returns whether an open connection belongs to a guest. Call on its event loop. */
  boolean appliesTo(UserConnection connection) {
    return connection.isOpen() && tokens.isGuest(connection.userId(), connection.wasGuest());
  }

  /**
   * Finds the given users that a guest may see. Call on the connection's event loop, which also
   * runs one of the callbacks.
   */
  void filter(
      UserConnection connection,
      Collection<UserId> users,
      Consumer<Set<UserId>> onResult,
      Runnable onFailure) {
    Check check = new Check(connection, connection.userId(), users, onResult, onFailure);
    if (budget.tryReserve(check.guest(), check.bytes()) != SharedByteBudget.Admission.ADMITTED) {
      onFailure.run();
      return;
    }
    waiting.add(check);
    if (running.compareAndSet(false, true)) {
      virtualThreads.execute(this::drain);
    }
  }

  private void drain() {
    do {
      List<Check> batch = new ArrayList<>();
      waiting.drainTo(batch, BATCH_SIZE);
      try {
        run(batch);
      } finally {
        batch.forEach(check -> budget.release(check.guest(), check.bytes()));
        running.set(false);
      }
    } while (!waiting.isEmpty() && running.compareAndSet(false, true));
  }

  private void run(List<Check> batch) {
    Map<UserId, Set<UserId>> visible;
    try {
      visible =
          visibility.filterForGuests(
              batch.stream().map(Check::guest).distinct().toList(),
              batch.stream().flatMap(check -> check.users().stream()).distinct().toList());
    } catch (RuntimeException e) {
      LOG.warn("Failed to check which users are visible to guests: {}", e.toString());
      batch.forEach(check -> check.connection().shard().execute(check.onFailure()));
      return;
    }
    for (Check check : batch) {
      Set<UserId> users = visible.getOrDefault(check.guest(), Set.of());
      check.connection().shard().execute(() -> check.onResult().accept(users));
    }
  }
}
