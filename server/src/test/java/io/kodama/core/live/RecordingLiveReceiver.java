package io.kodama.core.live;

import io.kodama.model.RoomId;
import java.util.ArrayList;
import java.util.List;

/** Records what a server receives from the live event bus. */
public final class RecordingLiveReceiver implements LiveEventBus.Receiver {

  private final List<String> received = new ArrayList<>();

  @Override
  public synchronized void onEvents(List<LiveEvent> events) {
    events.forEach(event -> received.add(TestLiveEvents.text(event)));
  }

  @Override
  public synchronized void onState(RoomId room, List<LiveEvent> retained, int elsewhere) {
    received.add("state " + retained.stream().map(TestLiveEvents::text).toList() + " " + elsewhere);
  }

  @Override
  public synchronized void onWatchers(RoomId room, int elsewhere) {
    received.add("watchers " + elsewhere);
  }

  /** Returns everything received so far, in order. */
  public synchronized List<String> received() {
    return List.copyOf(received);
  }
}
