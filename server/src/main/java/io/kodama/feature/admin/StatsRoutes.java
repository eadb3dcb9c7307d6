package io.kodama.feature.admin;

import static io.kodama.core.rest.Permission.ADMIN_READ;

import io.kodama.core.api.ServerStatus;
import io.kodama.core.presence.Presence;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.core.rest.TimedWaits;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Totals;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/** Reports server statistics. */
record StatsRoutes(RoomStore rooms, Presence presence, ServerStatus status, InstantSource clock)
    implements Routes {

  private static final Duration PRESENCE_TIMEOUT = Duration.ofSeconds(2);

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.of("GET", "/stats", ADMIN_READ, this::stats));
  }

  record StatsResponse(
      String service,
      String version,
      long totalMessages,
      long activeRooms,
      long onlineUsers,
      long connections,
      Instant timestamp) {}

  private ApiResponse stats(ApiRequest request) {
    long online =
        TimedWaits.await(presence.onlineUsers(), PRESENCE_TIMEOUT, "counting online users")
            .orElseThrow(
                () ->
                    ApiException.busy(
                        "Presence is temporarily unavailable. Try again later.",
                        Duration.ofSeconds(1)));
    Totals totals = rooms.totals();
    return ApiResponse.ok(
        new StatsResponse(
            status.service(),
            status.version(),
            totals.messages(),
            totals.activeRooms(),
            online,
            status.connections(),
            clock.instant()));
  }
}
