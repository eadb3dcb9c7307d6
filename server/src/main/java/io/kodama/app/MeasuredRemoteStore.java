package io.kodama.app;

import io.kodama.core.store.GivenReaction;
import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.RemoteMessageStore;
import io.kodama.core.store.RoomHead;
import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.platform.telemetry.Metrics.AskedRemote;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Decorates an external message store with request count and latency metrics. */
record MeasuredRemoteStore(RemoteMessageStore store, Metrics metrics)
    implements RemoteMessageStore {

  private <T> T measured(AskedRemote question, Supplier<T> call) {
    long start = System.nanoTime();
    try {
      T answer = call.get();
      metrics.asked(question, Duration.ofNanos(System.nanoTime() - start));
      return answer;
    } catch (StoreUnavailableException e) {
      metrics.asked(AskedRemote.IN_VAIN, Duration.ofNanos(System.nanoTime() - start));
      throw e;
    }
  }

  private void written(Runnable call) {
    measured(
        AskedRemote.WRITE,
        () -> {
          call.run();
          return true;
        });
  }

  @Override
  public void put(
      long number, List<Message> messages, Map<MessagePlace, List<GivenReaction>> reactions) {
    written(() -> store.put(number, messages, reactions));
  }

  @Override
  public List<Message> run(RoomId room, long fromSeq, long toSeq) {
    return measured(AskedRemote.READ, () -> store.run(room, fromSeq, toSeq));
  }

  @Override
  public List<Message> at(Collection<MessagePlace> places) {
    return measured(AskedRemote.READ, () -> store.at(places));
  }

  @Override
  public Map<MessagePlace, List<GivenReaction>> reactions(Collection<MessagePlace> places) {
    return measured(AskedRemote.READ, () -> store.reactions(places));
  }

  @Override
  public List<Changed> changes(RoomId room, long afterRev, long toRev) {
    return measured(AskedRemote.READ, () -> store.changes(room, afterRev, toRev));
  }

  @Override
  public List<Message> find(Collection<MessageKey> keys, Map<RoomId, Long> ends) {
    return measured(AskedRemote.FIND, () -> store.find(keys, ends));
  }

  @Override
  public void erase(long number, Collection<MessagePlace> places) {
    written(() -> store.erase(number, places));
  }

  @Override
  public void forget(long number, RoomId room, RoomHead end) {
    written(() -> store.forget(number, room, end));
  }

  @Override
  public void close() {
    store.close();
  }
}
