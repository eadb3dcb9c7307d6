package io.kodama.feature.admin;

import static io.kodama.core.rest.Permission.ADMIN_READ;

import io.kodama.core.api.ServerFacts;
import io.kodama.core.presence.Presence;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.core.rest.Waits;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Totals;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/** Reports server statistics. */
public final class StatsRoutes implements Routes {

  private static final Duration WAIT = Duration.ofSeconds(2);

  private final RoomStore rooms;
  private final Presence presence;
  private final ServerFacts facts;
  private final InstantSource clock;

  public StatsRoutes(RoomStore rooms, Presence presence, ServerFacts facts, InstantSource clock) {
    this.rooms = rooms;
    this.presence = presence;
    this.facts = facts;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.of("GET", "/stats", ADMIN_READ, this::stats));
  }

  record Stats(
      String service,
      String version,
      long totalMessages,
      long activeRooms,
      long onlineUsers,
      long connections,
      Instant timestamp) {}

  private Answer stats(Call call) {
    long online =
        Waits.result(presence.onlineUsers(), WAIT, "counting who is online")
            .orElseThrow(() -> Problem.busy("presence does not answer", Duration.ofSeconds(1)));
    Totals totals = rooms.totals();
    return Answer.ok(
        new Stats(
            facts.service(),
            facts.version(),
            totals.messages(),
            totals.activeRooms(),
            online,
            facts.connections(),
            clock.instant()));
  }
}
