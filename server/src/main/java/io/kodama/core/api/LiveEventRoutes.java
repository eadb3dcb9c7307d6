package io.kodama.core.api;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.live.Keep;
import io.kodama.core.live.LiveBus;
import io.kodama.core.live.LiveEvent;
import io.kodama.core.protocol.EventFrames;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Json;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.MessageStore;
import io.kodama.model.EventName;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Publishes live events from an application backend. A request publishes all of its events, in
 * order, or none.
 */
public final class LiveEventRoutes implements Routes {

  private static final int MOST = 1_000;
  private static final Duration PATIENCE = Duration.ofSeconds(5);
  private static final Duration RETRY = Duration.ofSeconds(1);

  private final MessageStore messages;
  private final LiveBus live;
  private final int maxDataBytes;
  private final InstantSource clock;

  public LiveEventRoutes(
      MessageStore messages, LiveBus live, int maxDataBytes, InstantSource clock) {
    this.messages = messages;
    this.live = live;
    this.maxDataBytes = maxDataBytes;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.of("POST", "/admin/events", ADMIN_MANAGE, this::publish));
  }

  public record Wanted(@Nullable List<@Nullable WantedEvent> events) {}

  record WantedEvent(
      @Nullable String roomId,
      @Nullable String name,
      @Nullable JsonNode data,
      @Nullable String keep) {}

  record Accepted(String status) {}

  private Answer publish(Call call) {
    List<@Nullable WantedEvent> wanted =
        Fields.required(call.body(Wanted.class).events(), "events");
    if (wanted.size() > MOST) {
      throw Problem.of(Problem.Code.TOO_LARGE, "events holds at most " + MOST);
    }
    Instant now = clock.instant();
    List<LiveEvent> events = new ArrayList<>(wanted.size());
    for (WantedEvent event : wanted) {
      events.add(event(Fields.required(event, "events"), now));
    }
    requireRooms(events);
    publish(events);
    return Answer.accepted(new Accepted("accepted"));
  }

  private LiveEvent event(WantedEvent wanted, Instant now) {
    String text = Fields.required(wanted.roomId(), "room_id");
    RoomId room = RoomId.parse(text).orElseThrow(() -> noRoom(text));
    String name = Fields.required(wanted.name(), "name");
    if (!EventName.isValid(name)) {
      throw Problem.invalid(EventName.RULE);
    }
    String keepText = wanted.keep();
    Keep keep =
        keepText == null
            ? Keep.NO
            : Keep.parse(keepText)
                .filter(one -> one == Keep.LAST)
                .orElseThrow(
                    () -> Problem.invalid("keep must be last: no connection stands behind it"));
    byte[] data = Json.write(Fields.required(wanted.data(), "data"));
    if (data.length > maxDataBytes) {
      throw Problem.invalid("data has at most " + maxDataBytes + " bytes");
    }
    if (keep == Keep.NO && EventFrames.isNull(data)) {
      throw Problem.invalid("data is null only to take away what is kept");
    }
    return EventFrames.event(room, name, data, keep, null, null, now);
  }

  private void requireRooms(List<LiveEvent> events) {
    Set<RoomId> rooms = new HashSet<>();
    events.forEach(event -> rooms.add(event.roomId()));
    Set<RoomId> present = rooms.isEmpty() ? Set.of() : messages.heads(rooms).keySet();
    for (LiveEvent event : events) {
      if (!present.contains(event.roomId())) {
        throw noRoom(event.roomId().toString());
      }
    }
  }

  private static Problem noRoom(String id) {
    return Problem.invalid("there is no room " + id);
  }

  private void publish(List<LiveEvent> events) {
    try {
      live.publish(events).toCompletableFuture().get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw Problem.busy("events cannot be told now", RETRY);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Problem.busy("the server is stopping", RETRY);
    }
  }
}
