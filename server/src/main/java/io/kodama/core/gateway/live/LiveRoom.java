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
 * A room that somebody here watches: what it keeps, and its audience on each event loop. Any
 * thread; under its own lock what is kept changes and is handed to the loops in one step, so that
 * whoever comes gets a state and then all that follows it.
 */
public final class LiveRoom {

  private final RoomId roomId;
  private final KeptValues kept;
  private final Map<LiveLoop, Audience> audiences = new HashMap<>(4);
  private final Supplier<Audience> newAudience;

  /** Those who hold it; under the lock of the map of all rooms. */
  private int holders;

  /** Whether it has been said how the room stands. */
  private boolean known;

  private int elsewhere;
  private volatile int here;

  /** How many watchers everybody has been told of. */
  private int told;

  LiveRoom(RoomId roomId, LiveConfig limits) {
    this.roomId = roomId;
    this.kept = new KeptValues(limits.keptNames(), limits.keptBytes());
    this.newAudience = () -> new Audience(this, limits.copies().permits(), limits.waitingBytes());
  }

  void hold() {
    holders++;
  }

  /** Whether nobody holds it any more. */
  boolean release() {
    return --holders == 0;
  }

  /** Connections here that watch it. */
  int watchersHere() {
    return here;
  }

  /** Gives a connection its place, and says to it how the room stands. */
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

  /** Says again how the room stands, to one who watches it already. */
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
   * What the audience heard before is older than the state that comes now: all of it is told first,
   * as far as the room's budget goes.
   */
  private static void catchUp(Audience audience) {
    long told = 1;
    while (audience.hasNews() && told > 0) {
      told = audience.tell(System.nanoTime());
    }
  }

  /** On the connection's loop. */
  synchronized void leave(Place place, LiveLoop loop) {
    here--;
    Audience audience = audiences.get(loop);
    if (audience != null) {
      audience.leave(place);
    }
  }

  synchronized void hear(LiveEvent event) {
    if (!known) {
      return; // how it stands has it too, or comes after it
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

  /** The room stands so; who is here is told what is new to them. */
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

  /** Tells everybody how many watch, if that is news. */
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
      return List.of(); // it is told to everybody as soon as it is known
    }
    List<LiveEvent> state = new ArrayList<>(kept.list(System.nanoTime()));
    state.add(EventFrames.watchers(roomId, here + elsewhere));
    return state;
  }
}
