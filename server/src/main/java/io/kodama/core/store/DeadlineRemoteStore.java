package io.kodama.core.store;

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
public final class DeadlineRemoteStore implements RemoteMessageStore {

  private final RemoteMessageStore delegate;
  private final Duration timeout;
  private long startNanos;
  private boolean isStarted;

  public DeadlineRemoteStore(RemoteMessageStore delegate, Duration timeout) {
    this.delegate = delegate;
    this.timeout = timeout;
  }

  private <T> T callWithDeadline(Callable<T> call) {
    if (!isStarted) {
      startNanos = System.nanoTime();
      isStarted = true;
    }
    FutureTask<T> task = new FutureTask<>(call);
    Thread.ofVirtual().name("plain-store").start(task);
    try {
      return task.get(startNanos + timeout.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new StoreUnavailableException(
          "the external message store timed out with rooms locked, after "
              + timeout.toMillis()
              + " ms",
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StoreUnavailableException(
          "interrupted while waiting for the external message store", e);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException unchecked
          ? unchecked
          : new IllegalStateException(e);
    } finally {
      task.cancel(true);
    }
  }

  private void runWithDeadline(Runnable write) {
    callWithDeadline(Executors.callable(write, true));
  }

  @Override
  public void put(
      long writeNumber,
      List<Message> messages,
      Map<MessagePosition, List<MemberReaction>> reactions) {
    runWithDeadline(() -> delegate.put(writeNumber, messages, reactions));
  }

  @Override
  public List<Message> readRange(RoomId room, long fromSeq, long toSeq) {
    return callWithDeadline(() -> delegate.readRange(room, fromSeq, toSeq));
  }

  @Override
  public List<Message> readAt(Collection<MessagePosition> positions) {
    return callWithDeadline(() -> delegate.readAt(positions));
  }

  @Override
  public Map<MessagePosition, List<MemberReaction>> readReactions(
      Collection<MessagePosition> positions) {
    return callWithDeadline(() -> delegate.readReactions(positions));
  }

  @Override
  public List<ChangeEntry> readChanges(RoomId room, long afterRev, long toRev) {
    return callWithDeadline(() -> delegate.readChanges(room, afterRev, toRev));
  }

  @Override
  public List<Message> find(Collection<MessageKey> keys, Map<RoomId, Long> ends) {
    return callWithDeadline(() -> delegate.find(keys, ends));
  }

  @Override
  public void erase(long writeNumber, Collection<MessagePosition> positions) {
    runWithDeadline(() -> delegate.erase(writeNumber, positions));
  }

  @Override
  public void deleteRoom(long writeNumber, RoomId room, RoomHead end) {
    runWithDeadline(() -> delegate.deleteRoom(writeNumber, room, end));
  }

  /** Does not close the delegate. */
  @Override
  public void close() {}
}
