package io.kodama.feature.usage;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.Routes;
import io.kodama.platform.db.StoreUnavailableException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the usage statistics, after counting the newest messages.
 *
 * @param catchUp starts counting a larger backlog in the background
 */
record UsageRoutes(UsageStore store, UsageRecorder recorder, Runnable catchUp, InstantSource clock)
    implements Routes {

  private static final Logger LOG = LoggerFactory.getLogger(UsageRoutes.class);
  private static final long DEFAULT_DAYS = 30;
  private static final int MAX_DAYS = 366;
  private static final int MAX_MESSAGES_PER_REQUEST = 5_000;

  record UsageResponse(List<UsageStore.Day> days, long activeUsers, boolean complete) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.of("GET", "/admin/usage", Permission.ADMIN_READ, this::get));
  }

  private ApiResponse get(ApiRequest request) {
    long days = Objects.requireNonNullElse(request.queryNumber("days"), DEFAULT_DAYS);
    if (days < 1 || days > MAX_DAYS) {
      throw ApiException.invalid("days must be between 1 and " + MAX_DAYS);
    }
    boolean complete = tryUpdate();
    if (!complete) {
      catchUp.run();
    }
    Instant now = clock.instant();
    return ApiResponse.ok(
        new UsageResponse(
            store.listDays((int) days, now), store.countActiveUsers((int) days, now), complete));
  }

  /** The recorded days stay readable while Cassandra is down or the disk is full. */
  private boolean tryUpdate() {
    try {
      return recorder.update(MAX_MESSAGES_PER_REQUEST);
    } catch (StoreUnavailableException e) {
      LOG.warn("failed to update the usage statistics: {}", e.getMessage());
      return false;
    }
  }
}
