package io.kodama.client;

import io.kodama.client.ChangeFeeds.Question;
import io.kodama.client.ChangeQueue.Entry;
import io.kodama.client.frame.Changes;
import io.kodama.client.frame.Post;
import io.kodama.client.frame.PostPage;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.http.PostApi;
import io.kodama.client.http.ProblemException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Delivers new messages and message changes to the application, and records its position. Runs on
 * the client thread, except for {@link #locate}.
 */
final class RoomNews implements ChangeReader.Reader, ChangeSender.Outcome {

  /** Number of concurrent change fetches, and of concurrent change requests. */
  private static final int AT_ONCE = 4;

  private final RoomFeeds feeds;
  private final ChangeFeeds changes;
  private final ChangeQueue wanted;
  private final Timelines timelines;
  private final Cursors cursors;
  private final Outbound outbound;
  private final Audience audience;
  private String userId = "";

  RoomNews(
      RoomFeeds feeds,
      ChangeFeeds changes,
      ChangeQueue wanted,
      Timelines timelines,
      Cursors cursors,
      Outbound outbound,
      Audience audience) {
    this.feeds = feeds;
    this.changes = changes;
    this.wanted = wanted;
    this.timelines = timelines;
    this.cursors = cursors;
    this.outbound = outbound;
    this.audience = audience;
  }

  // --- room positions

  /**
   * Handles a new connection.
   *
   * @param revs the change revision of each room, where the server reports it
   */
  void connected(ServerFrame.Welcome welcome, Map<String, Long> revs) {
    userId = welcome.userId();
    for (ServerFrame.RoomPosition room : welcome.rooms()) {
      String roomId = room.roomId();
      boolean goesOn = feeds.resume(roomId, room.lastSeq());
      Long rev = revs.get(roomId);
      if (!(rev == null || changes.resume(roomId, rev)) || !goesOn) {
        restored(roomId);
      }
    }
  }

  /** Notifies the application that part of its copy of a room is invalid after a restore. */
  private void restored(String roomId) {
    long lastSeq = feeds.position(roomId);
    outbound.signal(
        signals -> signals.forget(roomId)); // the read marker may point past the restored history
    audience.tell(listener -> listener.onRestored(roomId, lastSeq));
    timelines.restart(roomId);
  }

  /** Records a room's latest known position, which may be slightly out of date. Thread-safe. */
  void locate(String roomId, long lastSeq, @Nullable Long lastRev) {
    feeds.locate(roomId, lastSeq);
    if (lastRev != null) {
      changes.locate(roomId, lastRev);
    }
  }

  void left(String roomId) {
    feeds.leave(roomId);
  }

  /**
   * Starts the HTTP tasks that run for the lifetime of a connection.
   *
   * @param threads an executor that is shut down with the connection
   */
  void workBeside(Supplier<PostApi> api, Arrivals arrivals, Executor threads) {
    for (int i = 0; i < AT_ONCE; i++) {
      threads.execute(new ChangeReader(changes, api, arrivals, this));
      threads.execute(new ChangeSender(wanted, api, timelines::isShown, arrivals, this));
    }
    timelines.connected(api, changes, threads, userId);
  }

  void disconnected() {
    feeds.disconnected();
    changes.disconnected();
    wanted.disconnected();
  }

  /** Stops delivery and closes the stores. Pending changes remain stored. */
  void stop(KodamaException reason) {
    audience.attempt(() -> wanted.stop(reason));
    audience.attempt(cursors::close);
  }

  // --- messages

  void live(Post post) {
    deliver(feeds.live(post));
  }

  /** Handles a history page that was requested to fill a gap. */
  void page(String roomId, PostPage page) {
    List<Post> posts = feeds.page(roomId, page);
    if (!posts.isEmpty()) {
      changes.joined(roomId, page.rev()); // before the messages are delivered and retained
    }
    deliver(posts);
  }

  /** See {@link RoomFeeds#refused}. */
  boolean refused(String roomId, boolean temporary, Duration retryAfter) {
    return feeds.refused(roomId, temporary, retryAfter);
  }

  private void deliver(List<Post> posts) {
    for (Post post : posts) {
      audience.tell(listener -> listener.onPost(post));
      audience.attempt(() -> cursors.put(post.roomId(), post.seq()));
      timelines.add(post);
      if (!post.message().userId().equals(userId)) {
        outbound.delivered(post.roomId(), post.seq());
      }
    }
  }

  // --- incoming changes

  /** Handles changes pushed by the server. */
  void changed(Changes news) {
    if (changes.take(news)) {
      give(news);
    }
  }

  @Override
  public void read(Question question, Changes answer) {
    if (changes.answered(question, answer)) {
      give(answer);
    }
  }

  @Override
  public void restored(Question question) {
    changes.restart(question);
    restored(question.roomId());
  }

  private void give(Changes news) {
    String roomId = news.roomId();
    List<Post> past = feeds.changed(roomId, news.posts());
    if (!past.isEmpty()) {
      Changes known = new Changes(roomId, news.afterRev(), news.rev(), past, news.hasMore());
      audience.tell(listener -> listener.onChanges(known));
    }
    timelines.update(
        roomId, news.posts()); // timelines may be ahead of a listener that is catching up
    audience.attempt(() -> cursors.putRev(roomId, news.rev()));
  }

  // --- outgoing changes

  @Override
  public void made(Entry entry, @Nullable Post present) {
    end(entry, present);
    entry.promise.complete(null);
  }

  @Override
  public void refused(Entry entry, ProblemException reason) {
    end(entry, reason.present());
    entry.promise.completeExceptionally(reason);
    audience.tell(listener -> listener.onRefused(entry.change, reason));
  }

  private void end(Entry entry, @Nullable Post present) {
    audience.attempt(() -> wanted.remove(entry));
    timelines.update(entry.change.roomId(), present == null ? List.of() : List.of(present));
  }
}
