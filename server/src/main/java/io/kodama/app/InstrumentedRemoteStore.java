package io.kodama.app;

import io.kodama.core.store.MemberReaction;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.RemoteMessageStore;
import io.kodama.core.store.RoomHead;
import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Decorates an external message store with request count and latency metrics. */
record InstrumentedRemoteStore(RemoteMessageStore store, Metrics metrics)
    implements RemoteMessageStore {

  /** The type of a call to the external message store. */
  private enum RemoteOperation {
    WRITE,
    READ,
    /** A duplicate check. */
    FIND,
    /** A call of any type that failed. */
    IN_VAIN
  }

  /** The time of a call includes its retries. */
  private static final Meter.Timers CALLS =
      new Meter.Timers(
          "kodama.remote.store",
          "Duration of requests to the remote message store (Cassandra) by operation, including"
              + " retries, in seconds",
          "question",
          RemoteOperation.class);

  private <T> T measure(RemoteOperation operation, Supplier<T> call) {
    long start = System.nanoTime();
    try {
      T result = call.get();
      metrics.record(CALLS, operation, Duration.ofNanos(System.nanoTime() - start));
      return result;
    } catch (StoreUnavailableException e) {
      metrics.record(CALLS, RemoteOperation.IN_VAIN, Duration.ofNanos(System.nanoTime() - start));
      throw e;
    }
  }

  private void measureWrite(Runnable call) {
    measure(
        RemoteOperation.WRITE,
        () -> {
          call.run();
          return true;
        });
  }

  @Override
  public void put(
      long number, List<Message> messages, Map<MessagePosition, List<MemberReaction>> reactions) {
    measureWrite(() -> store.put(number, messages, reactions));
  }

  @Override
  public List<Message> readRange(RoomId room, long fromSeq, long toSeq) {
    return measure(RemoteOperation.READ, () -> store.readRange(room, fromSeq, toSeq));
  }

  @Override
  public List<Message> readAt(Collection<MessagePosition> places) {
    return measure(RemoteOperation.READ, () -> store.readAt(places));
  }

  @Override
  public Map<MessagePosition, List<MemberReaction>> readReactions(
      Collection<MessagePosition> places) {
    return measure(RemoteOperation.READ, () -> store.readReactions(places));
  }

  @Override
  public List<ChangeEntry> readChanges(RoomId room, long afterRev, long toRev) {
    return measure(RemoteOperation.READ, () -> store.readChanges(room, afterRev, toRev));
  }

  @Override
  public List<Message> find(Collection<MessageKey> keys, Map<RoomId, Long> ends) {
    return measure(RemoteOperation.FIND, () -> store.find(keys, ends));
  }

  @Override
  public void erase(long number, Collection<MessagePosition> places) {
    measureWrite(() -> store.erase(number, places));
  }

  @Override
  public void deleteRoom(long number, RoomId room, RoomHead end) {
    measureWrite(() -> store.deleteRoom(number, room, end));
  }

  @Override
  public void close() {
    store.close();
  }
}
