package io.kodama.client;

import io.kodama.client.frame.Post;
import io.kodama.client.frame.PostPage;
import io.kodama.client.http.PostApi;
import io.kodama.client.http.PostRange;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A live view of a room's newest messages: current, without gaps, and with the user's pending
 * changes applied optimistically. It loads the first page once connected and stays current across
 * reconnects.
 *
 * <p>Holds at most 10,000 messages and evicts the oldest. Thread-safe.
 */
public final class Timeline implements AutoCloseable {

  private static final int PAGE_SIZE = 100;
  private static final int MAX_MESSAGES = 10_000;

  /** Denotes the end of the room. */
  private static final long NEWEST = Long.MAX_VALUE;

  /** The client operations that a timeline uses. */
  interface Source {

    /** Returns the message API. Throws if the client has not connected. */
    PostApi api();

    /** Returns the messages with the user's pending changes applied. */
    List<Post> preview(String roomId, List<Post> posts);

    /** Reports that the timeline now holds messages that were read at this revision. */
    void onPageLoaded(String roomId, long rev);

    void onClosed(Timeline timeline);
  }

  private final String roomId;
  private final Source source;
  private final Runnable listener;
  private final ReentrantLock lock = new ReentrantLock();
  private final TreeMap<Long, Post> retained = new TreeMap<>();
  private volatile boolean hasPage;

  /** Whether the room has older messages than those held. */
  private boolean hasOlder;

  private volatile boolean hasBefore;
  private volatile List<Post> posts = List.of();

  Timeline(String roomId, Source source, Runnable listener) {
    this.roomId = roomId;
    this.source = source;
    this.listener = listener;
  }

  public String roomId() {
    return roomId;
  }

  /** Returns an immutable snapshot of the visible messages, in ascending {@code seq} order. */
  public List<Post> posts() {
    return posts;
  }

  /** Returns whether {@link #loadBefore} can load older messages. */
  public boolean hasBefore() {
    return hasBefore;
  }

  /**
   * Loads older messages, if there are any. Blocks and throws like {@link PostApi}. Throws {@link
   * DisconnectedException} before the first connection.
   */
  public void loadBefore() {
    long first = firstRetainedSeq();
    if (hasBefore) {
      PostPage page = source.api().read(roomId, PostRange.before(first).limit(PAGE_SIZE));
      mergePage(page, first);
    }
  }

  /** Loads the newest page, unless it is already loaded. */
  void load() {
    if (!hasPage) {
      mergePage(source.api().read(roomId, PostRange.newest().limit(PAGE_SIZE)), NEWEST);
    }
  }

  /**
   * @param before the {@code seq} that the page ends before, or {@link #NEWEST}
   */
  private void mergePage(PostPage page, long before) {
    lock.lock();
    try {
      if (before == NEWEST ? hasPage : retained.isEmpty() || retained.firstKey() != before) {
        return; // the page is obsolete
      }
      if (before == NEWEST && !page.posts().isEmpty()) {
        retained
            .headMap(page.posts().getFirst().seq())
            .clear(); // drop messages from before a long disconnect
      }
      hasPage = true;
      hasOlder = page.hasMore();
      page.posts().forEach(this::store);
      refreshSnapshot();
    } finally {
      lock.unlock();
    }
    source.onPageLoaded(roomId, page.rev());
    listener.run();
  }

  private void store(Post post) {
    retained.merge(post.seq(), post, Post::updated);
  }

  /** Appends the room's next message. */
  void add(Post post) {
    lock.lock();
    try {
      if (hasPage && !retained.isEmpty() && post.seq() < retained.firstKey()) {
        return;
      }
      store(post);
      if (retained.size() > MAX_MESSAGES) {
        retained.pollFirstEntry();
        hasOlder = true;
      }
      refreshSnapshot();
    } finally {
      lock.unlock();
    }
    listener.run();
  }

  /** Applies newer states to the messages held, and reapplies the user's pending changes. */
  void update(List<Post> states) {
    lock.lock();
    try {
      for (Post state : states) {
        retained.computeIfPresent(state.seq(), (seq, post) -> post.updated(state));
      }
      refreshSnapshot();
    } finally {
      lock.unlock();
    }
    listener.run();
  }

  /** Discards all messages. */
  void clear() {
    lock.lock();
    try {
      retained.clear();
      hasPage = false;
      hasOlder = false;
      refreshSnapshot();
    } finally {
      lock.unlock();
    }
    listener.run();
  }

  private void refreshSnapshot() {
    hasBefore = hasPage && hasOlder && retained.size() + PAGE_SIZE <= MAX_MESSAGES;
    posts = hasPage ? source.preview(roomId, List.copyOf(retained.values())) : List.of();
  }

  /**
   * Returns the oldest {@code seq} held, or {@link ChangeTracker#NONE_RETAINED} if there is none.
   */
  long firstRetainedSeq() {
    lock.lock();
    try {
      return retained.isEmpty() ? ChangeTracker.NONE_RETAINED : retained.firstKey();
    } finally {
      lock.unlock();
    }
  }

  /** Stops updating this timeline. */
  @Override
  public void close() {
    source.onClosed(this);
  }
}
