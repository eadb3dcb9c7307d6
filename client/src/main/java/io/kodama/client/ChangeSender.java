package io.kodama.client;

import io.kodama.client.ChangeQueue.Entry;
import io.kodama.client.frame.Post;
import io.kodama.client.http.PostApi;
import io.kodama.client.http.ProblemException;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends queued message changes over HTTP for the lifetime of a connection. Several instances may
 * run concurrently, each on a separate thread.
 */
final class ChangeSender implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(ChangeSender.class);

  /** Handles responses on the client thread. */
  interface Outcome {

    /**
     * @param present the current message, or null if no timeline shows it
     */
    void made(Entry entry, @Nullable Post present);

    void refused(Entry entry, ProblemException reason);
  }

  private final ChangeQueue queue;
  private final Supplier<PostApi> api;
  private final Predicate<Change> isShown;
  private final Arrivals arrivals;
  private final Outcome outcome;

  ChangeSender(
      ChangeQueue queue,
      Supplier<PostApi> api,
      Predicate<Change> isShown,
      Arrivals arrivals,
      Outcome outcome) {
    this.queue = queue;
    this.api = api;
    this.isShown = isShown;
    this.arrivals = arrivals;
    this.outcome = outcome;
  }

  @Override
  public void run() {
    try {
      while (true) {
        make(queue.next());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the connection has closed
    }
  }

  private void make(Entry entry) throws InterruptedException {
    Change change = entry.change;
    try {
      Post made = change.make(api.get());
      Post present =
          made == null && isShown.test(change)
              ? api.get().get(change.roomId(), change.seq())
              : made;
      arrivals.hand(() -> outcome.made(entry, present));
    } catch (ProblemException e) {
      if (isTemporary(e.status())) {
        later(entry, e, e.retryAfter());
      } else {
        arrivals.hand(() -> outcome.refused(entry, e));
      }
    } catch (RuntimeException e) {
      later(entry, e, null);
    }
  }

  /** Returns whether to retry. A 401 is temporary because an expired token is renewed. */
  private static boolean isTemporary(int status) {
    return status >= 500 || status == 429 || status == 408 || status == 401;
  }

  private void later(Entry entry, RuntimeException reason, @Nullable Duration retryAfter) {
    LOG.atDebug()
        .addKeyValue("roomId", entry.change.roomId())
        .log("a change could not be made yet: {}", reason.toString());
    queue.postpone(entry, retryAfter == null ? Duration.ZERO : retryAfter);
  }
}
