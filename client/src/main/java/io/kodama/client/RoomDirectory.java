package io.kodama.client;

import io.kodama.client.http.PositionPage;
import io.kodama.client.http.PostApi;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the rooms that did not fit in the welcome, page by page over HTTP. Runs on a dedicated
 * virtual thread and retries a failed page for the lifetime of the connection.
 */
final class RoomDirectory implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(RoomDirectory.class);
  private static final Backoff RETRY = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));
  private static final int PAGE = 500;

  private final Supplier<PostApi> api;
  private final RoomNews news;
  private final Outbound outbound;
  private final RandomGenerator random;

  RoomDirectory(Supplier<PostApi> api, RoomNews news, Outbound outbound, RandomGenerator random) {
    this.api = api;
    this.news = news;
    this.outbound = outbound;
    this.random = random;
  }

  @Override
  public void run() {
    String cursor = null;
    int failures = 0;
    try {
      do {
        try {
          PositionPage page = page(cursor);
          cursor = page.nextCursor();
          failures = 0;
        } catch (RuntimeException e) {
          if (Thread.currentThread().isInterrupted()) {
            return; // the connection has closed
          }
          LOG.atWarn().log("the list of rooms could not be read yet: {}", e.toString());
          Thread.sleep(RETRY.wait(failures++, random));
        }
      } while (cursor != null || failures > 0);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private PositionPage page(@Nullable String cursor) {
    PositionPage page = api.get().positions(PAGE, cursor);
    page.rooms()
        .forEach(
            room -> {
              outbound.signal(signals -> signals.marked(room.roomId(), room.readSeq()));
              news.locate(room.roomId(), room.lastSeq(), room.lastRev());
            });
    return page;
  }
}
