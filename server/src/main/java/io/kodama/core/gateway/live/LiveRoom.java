package io.kodama.core.gateway.live;

import io.kodama.core.live.KeptValues;
import io.kodama.core.live.LiveEvent;
import io.kodama.core.protocol.EventFrames;
import io.kodama.model.RoomId;
import io.kodama.platform.config.LiveConfig;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A room with live event subscribers on this gateway: its retained values and its subscribers on
 * each event loop. Thread-safe. Retained values are updated and dispatched to the loops under one
 * lock, so a new subscriber receives a snapshot followed by every later event.
 */
public final class LiveRoom {

  private final RoomId roomId;
  private final KeptValues kept;
  private final Map<LiveLoop, Audience> audiences = new HashMap<>(4);
  private final Supplier<Audience> newAudience;

  /** Guarded by the lock of the map of all rooms. */
  private int holders;

  /** Whether the bus has delivered the room's initial state. */
  private boolean known;

  private int elsewhere;
  private volatile int here;

  /** The subscriber count that was last sent to subscribers. */
  private int told;

  LiveRoom(RoomId roomId, LiveConfig limits) {
    this.roomId = roomId;
    this.kept = new KeptValues(limits.keptNames(), limits.keptBytes());
    this.newAudience = () -> new Audience(this, limits.copies().permits(), limits.waitingBytes());
  }

  void hold() {
    holders++;
  }

  /** Releases a reference and returns true if it was the last. */
  boolean release() {
    return --holders == 0;
  }

  /** Returns the number of subscribers on this gateway. */
  int watchersHere() {
    return here;
  }

  /** Adds a subscription and sends it the room's current state. */
  synchronized void take(Place place, LiveLoop loop) {
    here++;
    Audience audience = audiences.computeIfAbsent(loop, l -> newAudience.get());
    List<LiveEvent> state = state();
    loop.execute(
        () -> {
          if (!place.isLeft()) {
            catchUp(audience);
            audience.take(place);
            place.viewer().tell(state);
          }
        });
  }

  /** Sends the current state again to an existing subscriber. */
  synchronized void repeat(Place place, LiveLoop loop) {
    Audience audience = audiences.get(loop);
    List<LiveEvent> state = state();
    loop.execute(
        () -> {
          if (audience != null && !place.isLeft()) {
            catchUp(audience);
            place.viewer().tell(state);
          }
        });
  }

  /**
   * Delivers queued events, within the room's budget, because they are older than the snapshot that
   * follows.
   */
  private static void catchUp(Audience audience) {
    long told = 1;
    while (audience.hasNews() && told > 0) {
      told = audience.tell(System.nanoTime());
    }
  }

  /** Runs on the connection's event loop. */
  synchronized void leave(Place place, LiveLoop loop) {
    here--;
    Audience audience = audiences.get(loop);
    if (audience != null) {
      audience.leave(place);
    }
  }

  synchronized void hear(LiveEvent event) {
    if (!known) {
      return; // the initial state includes this event or supersedes it
    }
    kept.apply(event, System.nanoTime());
    audiences.forEach(
        (loop, audience) ->
            loop.execute(
                () -> {
                  audience.hear(event);
                  loop.hasNews(audience);
                }));
  }

  /** Replaces the room's state and sends the differences to local subscribers. */
  synchronized void stand(List<LiveEvent> state, int watchersElsewhere, Instant now) {
    elsewhere = watchersElsewhere;
    boolean isFirst = !known;
    known = true;
    Map<LiveEvent.Key, LiveEvent> before = new LinkedHashMap<>();
    kept.list(System.nanoTime()).forEach(event -> before.put(event.key(), event));
    List<LiveEvent> news = new ArrayList<>();
    for (LiveEvent event : state) {
      LiveEvent old = before.remove(event.key());
      if (old == null || !Arrays.equals(old.frame(), event.frame())) {
        news.add(event);
      }
    }
    before.values().forEach(gone -> hear(EventFrames.gone(gone, null, now)));
    news.forEach(this::hear);
    if (isFirst) {
      tellWatchers();
    }
  }

  synchronized void elsewhere(int watchers) {
    elsewhere = watchers;
  }

  /** Sends the subscriber count to all subscribers if it has changed. */
  synchronized void tellIfChanged() {
    if (known && here + elsewhere != told) {
      tellWatchers();
    }
  }

  private void tellWatchers() {
    told = here + elsewhere;
    LiveEvent event = EventFrames.watchers(roomId, told);
    audiences.forEach(
        (loop, audience) ->
            loop.execute(
                () -> {
                  audience.hear(event);
                  loop.hasNews(audience);
                }));
  }

  private List<LiveEvent> state() {
    if (!known) {
      return List.of(); // all subscribers receive the state as soon as it is known
    }
    List<LiveEvent> state = new ArrayList<>(kept.list(System.nanoTime()));
    state.add(EventFrames.watchers(roomId, here + elsewhere));
    return state;
  }
}
