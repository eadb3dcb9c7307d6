package io.kodama.core.live;

import io.kodama.model.RoomId;
import java.util.ArrayList;
import java.util.List;

/** Records what a server receives from the live event bus. */
public final class Watching implements LiveBus.Receiver {

  private final List<String> heard = new ArrayList<>();

  @Override
  public synchronized void onEvents(List<LiveEvent> events) {
    events.forEach(event -> heard.add(Events.text(event)));
  }

  @Override
  public synchronized void onState(RoomId room, List<LiveEvent> kept, int elsewhere) {
    heard.add("state " + kept.stream().map(Events::text).toList() + " " + elsewhere);
  }

  @Override
  public synchronized void onWatchers(RoomId room, int elsewhere) {
    heard.add("watchers " + elsewhere);
  }

  /** Returns everything received so far, in order. */
  public synchronized List<String> heard() {
    return List.copyOf(heard);
  }
}
