package io.kodama.client;

import io.kodama.client.frame.Post;
import io.kodama.client.http.PostApi;
import io.kodama.client.http.ProblemException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Manages the application's open timelines. Thread-safe. */
final class Timelines implements Timeline.Source {

  private static final Logger LOG = LoggerFactory.getLogger(Timelines.class);
  private static final Backoff RETRY = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(10));

  /** The resources of the most recent connection. */
  private record Link(
      Supplier<PostApi> api, ChangeFeeds changes, Executor threads, String userId) {}

  private final List<Timeline> open = new CopyOnWriteArrayList<>();
  private final ChangeQueue queue;
  private final RandomGenerator random;
  private volatile @Nullable Link link;

  Timelines(ChangeQueue queue, RandomGenerator random) {
    this.queue = queue;
    this.random = random;
  }

  Timeline open(String roomId, Runnable listener) {
    Timeline timeline = new Timeline(roomId, this, listener);
    open.add(timeline);
    load(timeline);
    return timeline;
  }

  /**
   * Loads the timelines on a new connection.
   *
   * @param threads an executor that is shut down with the connection
   */
  void connected(Supplier<PostApi> api, ChangeFeeds changes, Executor threads, String userId) {
    link = new Link(api, changes, threads, userId);
    open.forEach(this::load);
  }

  private void load(Timeline timeline) {
    Link current = link;
    if (current == null) {
      return;
    }
    try {
      current.threads.execute(() -> loadAtLast(timeline));
    } catch (RejectedExecutionException e) {
      LOG.debug("the connection is gone; the next one reads the messages");
    }
  }

  private void loadAtLast(Timeline timeline) {
    try {
      for (int failures = 0; open.contains(timeline); failures++) {
        try {
          timeline.load();
          return;
        } catch (ProblemException e) {
          if (e.status() == 404) {
            return; // the user cannot access this room
          }
          LOG.atWarn().log("messages could not be read yet: {}", e.toString());
        } catch (RuntimeException e) {
          LOG.atDebug().log("messages could not be read yet: {}", e.toString());
        }
        Thread.sleep(RETRY.wait(failures, random));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the connection has closed
    }
  }

  /**
   * Returns the oldest {@code seq} shown for a room, or {@link ChangeFeeds#NOTHING} if there is
   * none.
   */
  long firstKept(String roomId) {
    return open.stream()
        .filter(timeline -> timeline.roomId().equals(roomId))
        .mapToLong(Timeline::firstKept)
        .min()
        .orElse(ChangeFeeds.NOTHING);
  }

  boolean isShown(Change change) {
    return firstKept(change.roomId()) <= change.seq();
  }

  void add(Post post) {
    tell(post.roomId(), timeline -> timeline.add(post));
  }

  /** Applies newer message states. With an empty list, only reapplies the pending changes. */
  void update(String roomId, List<Post> states) {
    tell(roomId, timeline -> timeline.update(states));
  }

  /** Clears and reloads the timelines of a room. */
  void restart(String roomId) {
    tell(
        roomId,
        timeline -> {
          timeline.clear();
          load(timeline);
        });
  }

  /** Runs an action on each timeline of a room. Listener exceptions are logged and ignored. */
  private void tell(String roomId, Consumer<Timeline> what) {
    for (Timeline timeline : open) {
      if (timeline.roomId().equals(roomId)) {
        try {
          what.accept(timeline);
        } catch (RuntimeException e) {
          LOG.atError().setCause(e).log("the listener of a timeline failed");
        }
      }
    }
  }

  // --- Timeline.Source

  @Override
  public PostApi api() {
    return current().api.get();
  }

  private Link current() {
    Link current = link;
    if (current == null) {
      throw new DisconnectedException("there was no connection yet");
    }
    return current;
  }

  @Override
  public List<Post> preview(String roomId, List<Post> posts) {
    List<Change> wanted = queue.of(roomId);
    if (wanted.isEmpty()) {
      return posts;
    }
    String me = current().userId;
    return posts.stream().map(post -> preview(post, wanted, me)).toList();
  }

  private static Post preview(Post post, List<Change> wanted, String me) {
    Post shown = post;
    for (Change change : wanted) {
      if (change.seq() == post.seq()) {
        shown = change.preview(shown, me);
      }
    }
    return shown;
  }

  @Override
  public void joined(String roomId, long rev) {
    current().changes.joined(roomId, rev);
  }

  @Override
  public void closed(Timeline timeline) {
    open.remove(timeline);
  }
}
