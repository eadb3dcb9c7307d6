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
final class RoomListLoader implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(RoomListLoader.class);
  private static final Backoff RETRY_BACKOFF =
      new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));
  private static final int PAGE_SIZE = 500;

  private final Supplier<PostApi> api;
  private final RoomEventDispatcher roomEvents;
  private final OutboundQueue outbound;
  private final RandomGenerator random;

  RoomListLoader(
      Supplier<PostApi> api,
      RoomEventDispatcher roomEvents,
      OutboundQueue outbound,
      RandomGenerator random) {
    this.api = api;
    this.roomEvents = roomEvents;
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
          PositionPage page = loadPage(cursor);
          cursor = page.nextCursor();
          failures = 0;
        } catch (RuntimeException e) {
          if (Thread.currentThread().isInterrupted()) {
            return; // the connection has closed
          }
          LOG.atWarn().log("Failed to load the room list, will retry: {}", e.toString());
          Thread.sleep(RETRY_BACKOFF.wait(failures++, random));
        }
      } while (cursor != null || failures > 0);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private PositionPage loadPage(@Nullable String cursor) {
    PositionPage page = api.get().positions(PAGE_SIZE, cursor);
    page.rooms()
        .forEach(
            room -> {
              outbound.updateSignals(
                  signals -> signals.onReadConfirmed(room.roomId(), room.readSeq()));
              roomEvents.updateLatestPosition(room.roomId(), room.lastSeq(), room.lastRev());
            });
    return page;
  }
}
