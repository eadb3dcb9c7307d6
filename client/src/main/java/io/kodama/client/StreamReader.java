package io.kodama.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.client.frame.LiveEvent;
import io.kodama.client.frame.Post;
import io.kodama.client.http.ProblemException;
import io.kodama.client.http.StreamState;
import java.io.UncheckedIOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the text of a message that is {@linkplain Post#streaming streaming}. The reader fetches
 * the text so far, appends live pieces, and fetches again after a lost piece or a reconnect. It
 * watches the room in addition to the application's own watches. Thread-safe.
 *
 * <p>The listener runs on the reader's own thread, and a slow listener skips states. When the
 * stream ends or the user loses access, it receives a last state that is not streaming, and the
 * reader closes itself. Without {@link KodamaClient.Builder#changes()}, that takes some seconds.
 */
public final class StreamReader implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(StreamReader.class);
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The delay before missing text is fetched, which limits the rate of requests. */
  private static final long REFETCH_MILLIS = 250;

  /** No gap reveals the loss of the last piece, so a silent stream is fetched after this time. */
  private static final long SILENCE_MILLIS = 3_000;

  /** Both delays double this many times while the text does not grow. */
  private static final int MAX_DOUBLINGS = 3;

  private final String roomId;
  private final long seq;
  private final Supplier<StreamState> source;
  private final Consumer<StreamState> listener;
  private final Semaphore updates = new Semaphore(0);
  private volatile boolean closed;

  /** Whether pieces may have been missed since the last fetch began. */
  private volatile boolean stale;

  // Guarded by this.
  private final StreamText text = new StreamText();
  private @Nullable String finalText;

  StreamReader(
      String roomId, long seq, Supplier<StreamState> source, Consumer<StreamState> listener) {
    this.roomId = roomId;
    this.seq = seq;
    this.source = source;
    this.listener = listener;
  }

  /** Returns the current state. The text is empty until it is first fetched. */
  public synchronized StreamState state() {
    return finalText == null
        ? new StreamState(text.text(), true)
        : new StreamState(finalText, false);
  }

  /** Stops reading, without waiting for a running listener. Idempotent. */
  @Override
  public void close() {
    closed = true;
    updates.release();
  }

  LiveEventListener eventListener() {
    return new LiveEventListener() {
      private boolean watching;

      @Override
      public void onEvent(LiveEvent event) {
        if (event.name().equals("$stream")) {
          onPiece(event.data());
        } else if (event.name().equals("watchers") && !watching) {
          // The first count confirms the watch. Earlier pieces were not sent to this client.
          watching = true;
          refresh();
        }
      }

      @Override
      public void onRefused(String room, @Nullable String name, RefusedException reason) {
        refresh(); // the response shows whether the user has lost access
      }
    };
  }

  private void onPiece(String json) {
    try {
      JsonNode piece = JSON.readTree(json);
      if (piece.path("seq").asLong() == seq) {
        add(piece.path("offset").asInt(), piece.path("text").asText());
      }
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  void onChanged(Post post) {
    if (post.seq() == seq && post.roomId().equals(roomId) && !post.streaming()) {
      end(post.message().content());
    }
  }

  void refresh() {
    stale = true;
    updates.release();
  }

  private synchronized void add(int offset, String piece) {
    text.add(offset, piece);
    updates.release();
  }

  private synchronized void end(String content) {
    finalText = content;
    updates.release();
  }

  private synchronized long fetchDelayNanos(int fetchesWithoutGrowth) {
    long base = stale || text.hasGap() ? REFETCH_MILLIS : SILENCE_MILLIS;
    return TimeUnit.MILLISECONDS.toNanos(base << Math.min(fetchesWithoutGrowth, MAX_DOUBLINGS));
  }

  /** Fetches the text and calls the listener until the stream ends or the reader is closed. */
  void run() {
    StreamState delivered = new StreamState("", true);
    int fetchesWithoutGrowth = 0;
    fetch();
    long lastActivity = System.nanoTime();
    while (!closed && delivered.streaming()) {
      StreamState current = state();
      if (!current.equals(delivered)) {
        delivered = current;
        deliver(current);
        fetchesWithoutGrowth = 0;
        lastActivity = System.nanoTime();
      } else if (!awaitUpdate(lastActivity + fetchDelayNanos(fetchesWithoutGrowth))) {
        fetch();
        fetchesWithoutGrowth++;
        lastActivity = System.nanoTime();
      }
    }
  }

  /** Returns false if the deadline has passed. */
  private boolean awaitUpdate(long deadline) {
    long remaining = deadline - System.nanoTime();
    try {
      return remaining > 0 && updates.tryAcquire(remaining, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      close();
      return true;
    }
  }

  private void fetch() {
    stale = false;
    try {
      StreamState fetched = source.get();
      if (fetched.streaming()) {
        add(0, fetched.text());
      } else {
        end(fetched.text());
      }
    } catch (RuntimeException e) {
      // A response without a code comes from a proxy.
      if (e instanceof ProblemException problem
          && !problem.code().isEmpty()
          && (problem.status() == 403 || problem.status() == 404)) {
        end(state().text());
      } else {
        LOG.atDebug().log("Failed to fetch a stream, will retry: {}", e.toString());
        stale = true;
      }
    }
  }

  private void deliver(StreamState current) {
    try {
      listener.accept(current);
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("A stream listener threw an exception");
    }
  }
}
