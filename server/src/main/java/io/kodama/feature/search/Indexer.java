package io.kodama.feature.search;

import io.kodama.core.store.RoomHead;
import io.kodama.feature.search.Batches.Batch;
import io.kodama.feature.search.Batches.Way;
import io.kodama.feature.search.SearchStore.Moved;
import io.kodama.feature.search.index.Places;
import io.kodama.feature.search.index.Places.Place;
import io.kodama.feature.search.index.SearchIndex;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.runtime.PeriodicTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this server's search index in sync with the store, on a dedicated virtual thread. The index
 * can always be rebuilt from the store, so no write waits for it. It falls behind while the machine
 * is busy and catches up afterwards.
 */
public final class Indexer implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Indexer.class);

  private static final Duration PERIOD = Duration.ofMillis(500);

  /**
   * Polling takes at most one part in this many of the time, but the delay between polls is capped.
   */
  private static final int SHARE = 50;

  private static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

  /** A backlog above this size is logged. */
  private static final int MANY = 50_000;

  /**
   * Indexing is prioritized for this long after a search, because the user may search for newer
   * messages next.
   */
  private static final Duration WANTED = Duration.ofMinutes(1);

  private static final Duration PATIENCE = Duration.ofSeconds(3);
  private static final Duration POLL = Duration.ofMillis(10);

  private static final Duration COMMIT = Duration.ofMinutes(1);

  /** All rooms are rescanned periodically to repair any inconsistency. */
  private static final Duration LOOK_AT_ALL = Duration.ofHours(1);

  private final SearchStore store;
  private final SearchIndex index;
  private final Places places;
  private final Pace pace;
  private final Duration searchTimeout;
  private final PeriodicTask working = new PeriodicTask("search index", PERIOD, this::work);
  private final Map<RoomId, RoomHead> waiting = new LinkedHashMap<>();
  private @Nullable String mark;
  private long nextLook = System.nanoTime();
  private long lookAtAll = nextLook;
  private long committed = System.nanoTime();
  private boolean written;
  private volatile long lastSearch = System.nanoTime() - WANTED.toNanos();

  /** Counts the passes of {@link #work}, and the pass that must finish before a search runs. */
  private volatile long begun;

  private volatile long ended;
  private volatile long awaited;
  private volatile boolean closing;
  private volatile long left;
  private volatile boolean caughtUp;

  /**
   * @throws IOException if the index cannot be read
   */
  Indexer(SearchStore store, SearchIndex index) throws IOException {
    this(store, index, Pace.ofMachine(), PATIENCE);
  }

  /**
   * @param searchTimeout how long a search waits for the index to catch up
   */
  Indexer(SearchStore store, SearchIndex index, Pace pace, Duration searchTimeout)
      throws IOException {
    this.searchTimeout = searchTimeout;
    this.store = store;
    this.index = index;
    this.places = index.places();
    this.pace = pace;
  }

  void start() {
    working.start();
  }

  /**
   * Prioritizes indexing for a while because of a search. If indexing was throttled, waits up to a
   * timeout for it to catch up with earlier messages. Thread-safe and blocking.
   */
  void searched() {
    if (!isWanted()) {
      awaited = begun + 1;
    }
    long now = System.nanoTime();
    lastSearch = now;
    while (pace.isBusy() && ended < awaited && !closing) {
      if (System.nanoTime() - now > searchTimeout.toNanos()) {
        awaited = 0; // later searches need not wait either
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
  }

  /** Keeps indexing for a while even if the machine is busy. Thread-safe and non-blocking. */
  void prioritize() {
    lastSearch = System.nanoTime();
  }

  private boolean isWanted() {
    return closing || System.nanoTime() - lastSearch < WANTED.toNanos();
  }

  /** Returns the number of messages and changes that are not indexed yet. Thread-safe. */
  long left() {
    return left;
  }

  /** Returns whether the index has caught up at least once. Thread-safe. */
  boolean hasCaughtUp() {
    return caughtUp;
  }

  /** Indexes everything that was in the store when the pass started. */
  synchronized void work() {
    if (closing || System.nanoTime() - nextLook < 0) {
      return;
    }
    long pass = begun + 1;
    begun = pass;
    try {
      look();
      Batches batches = new Batches(store, ways());
      while (!closing) {
        Optional<Batch> batch = batches.next();
        if (batch.isEmpty()) {
          break;
        }
        long began = System.nanoTime();
        take(batch.get());
        left = count();
        commitNowAndThen();
        pace.rest(System.nanoTime() - began, this::isWanted);
      }
      ended = pass;
      caughtUp |= !closing;
      commitNowAndThen();
    } catch (IOException e) {
      throw new UncheckedIOException("the search index cannot be written", e);
    }
  }

  private void look() throws IOException {
    long began = System.nanoTime();
    boolean all = began - lookAtAll >= 0;
    Moved moved = store.moved(all ? null : mark);
    long ended = System.nanoTime();
    nextLook = ended + Math.min(SHARE * (ended - began), LONGEST_WAIT.toNanos());
    if (all) {
      lookAtAll = ended + LOOK_AT_ALL.toNanos();
      for (RoomId room : places.rooms()) {
        if (!moved.rooms().containsKey(room)) {
          forget(room);
        }
      }
    }
    for (Map.Entry<RoomId, RoomHead> entry : moved.rooms().entrySet()) {
      notice(entry.getKey(), entry.getValue());
    }
    mark = moved.mark();
    left = count();
    if (left > MANY) {
      LOG.info("the search index takes in {} messages", left);
    }
  }

  private void notice(RoomId room, RoomHead head) throws IOException {
    Place place = places.of(room);
    if (place != null && (head.seq() < place.seq() || head.rev() < place.rev())) {
      forget(room); // the store was restored from an older backup
      place = null;
    }
    if (place == null) {
      // Its messages will be read in their current state, which includes all earlier changes.
      place = new Place(0, head.rev());
      places.put(room, place);
    }
    if (head.seq() > place.seq() || head.rev() > place.rev()) {
      waiting.put(room, head);
    }
  }

  private void forget(RoomId room) throws IOException {
    index.forget(room);
    places.remove(room);
    waiting.remove(room);
    written = true;
  }

  private Place place(RoomId room) {
    return Objects.requireNonNull(places.of(room));
  }

  private long count() {
    return waiting.entrySet().stream()
        .mapToLong(
            entry ->
                entry.getValue().seq()
                    - place(entry.getKey()).seq()
                    + entry.getValue().rev()
                    - place(entry.getKey()).rev())
        .sum();
  }

  private Map<RoomId, Way> ways() {
    Map<RoomId, Way> ways = new LinkedHashMap<>();
    waiting.forEach((room, head) -> ways.put(room, new Way(place(room), head)));
    return ways;
  }

  private void take(Batch batch) throws IOException {
    index.add(batch.messages());
    batch
        .fresh()
        .forEach(
            range ->
                places.put(range.roomId(), new Place(range.upTo(), place(range.roomId()).rev())));
    // Messages that are not indexed yet will be read in their current state.
    index.replace(
        batch.changed().stream()
            .filter(message -> message.seq() <= place(message.roomId()).seq() && isNewText(message))
            .toList());
    batch
        .changes()
        .forEach(
            range ->
                places.put(range.roomId(), new Place(place(range.roomId()).seq(), range.upTo())));
    written = true;
    waiting
        .entrySet()
        .removeIf(
            entry ->
                place(entry.getKey()).seq() >= entry.getValue().seq()
                    && place(entry.getKey()).rev() >= entry.getValue().rev());
  }

  /** Reactions and pins do not change the indexed text. */
  private static boolean isNewText(Message message) {
    return message.isDeleted() || message.revision().editedAt() != null;
  }

  private void commitNowAndThen() throws IOException {
    if (written && System.nanoTime() - committed > COMMIT.toNanos()) {
      commit();
    }
  }

  private void commit() throws IOException {
    index.commit(places);
    committed = System.nanoTime();
    written = false;
  }

  /** Stops after the current step and commits the index. */
  @Override
  public void close() {
    closing = true;
    working.close();
    keep();
  }

  private synchronized void keep() {
    try {
      if (written && index.isOpen()) {
        commit();
      }
    } catch (IOException e) {
      LOG.warn("the search index will read the last minute again: {}", e.toString());
    }
  }
}
