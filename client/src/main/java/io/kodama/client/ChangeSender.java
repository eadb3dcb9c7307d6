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
  interface Callback {

    /**
     * @param current the current message, or null if no timeline shows it
     */
    void onChangeApplied(Entry entry, @Nullable Post current);

    void onChangeRejected(Entry entry, ProblemException reason);
  }

  private final ChangeQueue queue;
  private final Supplier<PostApi> api;
  private final Predicate<Change> isShown;
  private final ClientThreadExecutor clientThread;
  private final Callback callback;

  ChangeSender(
      ChangeQueue queue,
      Supplier<PostApi> api,
      Predicate<Change> isShown,
      ClientThreadExecutor clientThread,
      Callback callback) {
    this.queue = queue;
    this.api = api;
    this.isShown = isShown;
    this.clientThread = clientThread;
    this.callback = callback;
  }

  @Override
  public void run() {
    try {
      while (true) {
        send(queue.next());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the connection has closed
    }
  }

  private void send(Entry entry) throws InterruptedException {
    Change change = entry.change;
    try {
      Post updated = change.send(api.get());
      Post current =
          updated == null && isShown.test(change)
              ? api.get().get(change.roomId(), change.seq())
              : updated;
      clientThread.executeAndWait(() -> callback.onChangeApplied(entry, current));
    } catch (ProblemException e) {
      if (isTemporary(e.status()) || Rejections.isNetworkRefusal(e)) {
        retryLater(entry, e, e.retryAfter());
      } else {
        clientThread.executeAndWait(() -> callback.onChangeRejected(entry, e));
      }
    } catch (RuntimeException e) {
      retryLater(entry, e, null);
    }
  }

  /** Returns whether to retry. A 401 is temporary because an expired token is renewed. */
  private static boolean isTemporary(int status) {
    return status >= 500 || status == 429 || status == 408 || status == 401;
  }

  private void retryLater(Entry entry, RuntimeException reason, @Nullable Duration retryAfter) {
    LOG.atDebug()
        .addKeyValue("roomId", entry.change.roomId())
        .log("Failed to send a change, will retry: {}", reason.toString());
    queue.postpone(entry, retryAfter == null ? Duration.ZERO : retryAfter);
  }
}
