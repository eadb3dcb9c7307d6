package io.kodama.core.store.postgres;

import io.kodama.core.store.GivenReaction;
import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.RemoteMessageStore;
import io.kodama.core.store.RoomHead;
import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.platform.db.StoreUnavailableException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Applies one deadline to all calls that a transaction makes to the external store while it holds
 * room locks. The timeout starts with the first call. Not thread-safe.
 */
final class HurriedRemoteStore implements RemoteMessageStore {

  private final RemoteMessageStore store;
  private final Duration patience;
  private long firstAsked;
  private boolean isAsked;

  HurriedRemoteStore(RemoteMessageStore store, Duration patience) {
    this.store = store;
    this.patience = patience;
  }

  private <T> T answer(Callable<T> question) {
    if (!isAsked) {
      firstAsked = System.nanoTime();
      isAsked = true;
    }
    FutureTask<T> task = new FutureTask<>(question);
    Thread.ofVirtual().name("plain-store").start(task);
    try {
      return task.get(firstAsked + patience.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new StoreUnavailableException(
          "the remote store kept rooms locked for " + patience.toMillis() + " ms", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StoreUnavailableException("interrupted while the remote store was asked", e);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException known ? known : new IllegalStateException(e);
    } finally {
      task.cancel(true);
    }
  }

  private void finish(Runnable write) {
    answer(Executors.callable(write, true));
  }

  @Override
  public void put(
      long number, List<Message> messages, Map<MessagePlace, List<GivenReaction>> reactions) {
    finish(() -> store.put(number, messages, reactions));
  }

  @Override
  public List<Message> run(RoomId room, long fromSeq, long toSeq) {
    return answer(() -> store.run(room, fromSeq, toSeq));
  }

  @Override
  public List<Message> at(Collection<MessagePlace> places) {
    return answer(() -> store.at(places));
  }

  @Override
  public Map<MessagePlace, List<GivenReaction>> reactions(Collection<MessagePlace> places) {
    return answer(() -> store.reactions(places));
  }

  @Override
  public List<Changed> changes(RoomId room, long afterRev, long toRev) {
    return answer(() -> store.changes(room, afterRev, toRev));
  }

  @Override
  public List<Message> find(Collection<MessageKey> keys, Map<RoomId, Long> ends) {
    return answer(() -> store.find(keys, ends));
  }

  @Override
  public void erase(long number, Collection<MessagePlace> places) {
    finish(() -> store.erase(number, places));
  }

  @Override
  public void forget(long number, RoomId room, RoomHead end) {
    finish(() -> store.forget(number, room, end));
  }

  /** Does not close the delegate. */
  @Override
  public void close() {}
}
