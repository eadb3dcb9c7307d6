package io.kodama.client;

import io.kodama.client.ChangeTracker.FetchRequest;
import io.kodama.client.frame.Changes;
import io.kodama.client.http.PostApi;
import io.kodama.client.http.ProblemException;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches missed message changes over HTTP for the lifetime of a connection. Several instances may
 * run concurrently, each on a separate thread.
 */
final class ChangeFetcher implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(ChangeFetcher.class);
  private static final int PAGE_SIZE = 200;

  /** Handles responses on the client thread. */
  interface Callback {

    void onChangesFetched(FetchRequest request, Changes changes);

    /**
     * Called when the server does not know the requested revision because it was restored from a
     * backup.
     */
    void onUnknownRevision(FetchRequest request);
  }

  private final ChangeTracker tracker;
  private final Supplier<PostApi> api;
  private final ClientThreadExecutor clientThread;
  private final Callback callback;

  ChangeFetcher(
      ChangeTracker tracker,
      Supplier<PostApi> api,
      ClientThreadExecutor clientThread,
      Callback callback) {
    this.tracker = tracker;
    this.api = api;
    this.clientThread = clientThread;
    this.callback = callback;
  }

  @Override
  public void run() {
    try {
      while (true) {
        fetch(tracker.next());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the connection has closed
    }
  }

  private void fetch(FetchRequest request) throws InterruptedException {
    try {
      Changes changes =
          api.get().changes(request.roomId(), request.afterRev(), request.minSeq(), PAGE_SIZE);
      clientThread.executeAndWait(() -> callback.onChangesFetched(request, changes));
    } catch (ProblemException e) {
      if (e.code().equals("unknown_rev")) {
        clientThread.executeAndWait(() -> callback.onUnknownRevision(request));
      } else if (e.status() == 404 || (e.status() == 403 && !Rejections.isNetworkRefusal(e))) {
        tracker.onRoomUnavailable(request);
      } else {
        retryLater(request, e, e.retryAfter());
      }
    } catch (RuntimeException e) {
      retryLater(request, e, null);
    }
  }

  private void retryLater(
      FetchRequest request, RuntimeException reason, @Nullable Duration retryAfter) {
    LOG.atDebug()
        .addKeyValue("roomId", request.roomId())
        .log("Failed to fetch changes, will retry: {}", reason.toString());
    tracker.onFetchFailed(request, retryAfter == null ? Duration.ZERO : retryAfter);
  }
}
