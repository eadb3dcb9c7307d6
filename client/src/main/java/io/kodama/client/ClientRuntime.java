package io.kodama.client;

import java.time.Duration;
import java.util.function.ToLongFunction;

/** Creates the components of one client, and starts and stops its thread. */
final class ClientRuntime {

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

  private final OutboundQueue outbound;
  private final ChangeQueue changeQueue;
  private final TimelineRegistry timelines;
  private final StreamRegistry streams = new StreamRegistry();
  private final ConnectionLoop loop;
  private final Thread thread;
  private final TimeSource time;

  ClientRuntime(
      ClientSettings settings,
      KodamaListener listener,
      OutboxStore outbox,
      ChangeStore changeStore,
      Cursors cursors,
      ToLongFunction<String> firstKept) {
    this.outbound = new OutboundQueue(outbox, settings.limits(), settings.random());
    this.changeQueue =
        new ChangeQueue(changeStore, settings.limits().maxPending(), settings.random());
    this.timelines = new TimelineRegistry(changeQueue, settings.random());
    this.time = settings.time();
    ListenerDispatcher dispatcher = new ListenerDispatcher(listener);
    MessageSequencer sequencer =
        new MessageSequencer(
            settings.start(),
            settings.limits().maxAhead(),
            cursors,
            outbound.history()::requestSync);
    ChangeTracker changeTracker =
        new ChangeTracker(
            settings.changes(),
            sequencer.storedRoomIds(),
            cursors,
            room -> Math.min(firstKept.applyAsLong(room), timelines.firstRetainedSeq(room)),
            settings.random());
    RoomEventDispatcher roomEvents =
        new RoomEventDispatcher(
            sequencer,
            changeTracker,
            changeQueue,
            timelines,
            streams,
            cursors,
            outbound,
            dispatcher);
    this.loop = new ConnectionLoop(settings, outbound, roomEvents, dispatcher);
    this.thread = Thread.ofVirtual().name("kodama-client-" + settings.deviceId()).unstarted(loop);
  }

  OutboundQueue outbound() {
    return outbound;
  }

  ChangeQueue changeQueue() {
    return changeQueue;
  }

  TimelineRegistry timelines() {
    return timelines;
  }

  StreamRegistry streams() {
    return streams;
  }

  ConnectionLoop loop() {
    return loop;
  }

  void start() {
    thread.start();
  }

  /** Closes the connection gracefully, and aborts it if that takes too long. */
  void close() {
    loop.close();
    if (Thread.currentThread() != thread) {
      try {
        if (!thread.join(time.realTime(CLOSE_TIMEOUT))) {
          loop.abort();
          thread.join(time.realTime(CLOSE_TIMEOUT));
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
