package io.kodama.client;

import io.kodama.client.ChangeFeeds.Question;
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
final class ChangeReader implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(ChangeReader.class);
  private static final int PAGE = 200;

  /** Handles responses on the client thread. */
  interface Reader {

    void read(Question question, Changes changes);

    /**
     * Called when the server does not know the requested revision because it was restored from a
     * backup.
     */
    void restored(Question question);
  }

  private final ChangeFeeds feeds;
  private final Supplier<PostApi> api;
  private final Arrivals arrivals;
  private final Reader reader;

  ChangeReader(ChangeFeeds feeds, Supplier<PostApi> api, Arrivals arrivals, Reader reader) {
    this.feeds = feeds;
    this.api = api;
    this.arrivals = arrivals;
    this.reader = reader;
  }

  @Override
  public void run() {
    try {
      while (true) {
        read(feeds.next());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the connection has closed
    }
  }

  private void read(Question question) throws InterruptedException {
    try {
      Changes changes =
          api.get().changes(question.roomId(), question.afterRev(), question.minSeq(), PAGE);
      arrivals.hand(() -> reader.read(question, changes));
    } catch (ProblemException e) {
      if (e.code().equals("unknown_rev")) {
        arrivals.hand(() -> reader.restored(question));
      } else if (e.status() == 404 || e.status() == 403) {
        feeds.gone(question);
      } else {
        later(question, e, e.retryAfter());
      }
    } catch (RuntimeException e) {
      later(question, e, null);
    }
  }

  private void later(Question question, RuntimeException reason, @Nullable Duration retryAfter) {
    LOG.atDebug()
        .addKeyValue("roomId", question.roomId())
        .log("changes could not be read yet: {}", reason.toString());
    feeds.failed(question, retryAfter == null ? Duration.ZERO : retryAfter);
  }
}
