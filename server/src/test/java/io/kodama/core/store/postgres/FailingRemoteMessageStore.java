package io.kodama.core.store.postgres;

import io.kodama.core.store.MemberReaction;
import io.kodama.core.store.MessagePosition;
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

/** An external message store whose writes can be made to fail or to arrive late. */
final class FailingRemoteMessageStore implements RemoteMessageStore {

  private enum WriteBehavior {
    WORKS,
    FAILS_AFTERWARDS,
    HANGS,
    IS_HELD
  }

  private final RemoteMessageStore store;
  private WriteBehavior next = WriteBehavior.WORKS;
  private Runnable delayedWrite = () -> {};
  private Runnable beforeRead = () -> {};
  private boolean delaysErasure;
  private int changeQueries;
  private int maxBatchSize = Integer.MAX_VALUE;

  FailingRemoteMessageStore(RemoteMessageStore store) {
    this.store = store;
  }

  /** Makes the next write succeed but report a failure. */
  void failAfterPut() {
    next = WriteBehavior.FAILS_AFTERWARDS;
  }

  /** Makes the next write succeed but never return. */
  void hangAfterPut() {
    next = WriteBehavior.HANGS;
  }

  /** Makes the next write report a failure, and delays it until {@link #applyDelayedWrite}. */
  void delayPut() {
    next = WriteBehavior.IS_HELD;
  }

  /** Does the same for the next erasure. */
  void delayErasure() {
    delaysErasure = true;
  }

  /** Runs the action once, before the next read by position. */
  void beforeRead(Runnable event) {
    beforeRead = event;
  }

  int changeQueries() {
    return changeQueries;
  }

  void applyDelayedWrite() {
    delayedWrite.run();
  }

  /** Makes writes of more than this many messages fail. */
  void limitBatchSize(int messages) {
    maxBatchSize = messages;
  }

  @Override
  public void put(
      long number, List<Message> messages, Map<MessagePosition, List<MemberReaction>> reactions) {
    if (messages.size() > maxBatchSize) {
      throw new StoreUnavailableException("too much at once", new IllegalStateException());
    }
    WriteBehavior now = next;
    next = WriteBehavior.WORKS;
    if (now == WriteBehavior.IS_HELD) {
      delayedWrite = () -> store.put(number, messages, reactions);
    } else {
      store.put(number, messages, reactions);
    }
    if (now == WriteBehavior.HANGS) {
      hang();
    }
    if (now != WriteBehavior.WORKS) {
      throw new StoreUnavailableException("no answer", new IllegalStateException());
    }
  }

  private static void hang() {
    try {
      Thread.sleep(Duration.ofMinutes(10));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public List<Message> readRange(RoomId room, long fromSeq, long toSeq) {
    return store.readRange(room, fromSeq, toSeq);
  }

  @Override
  public List<Message> readAt(Collection<MessagePosition> places) {
    Runnable event = beforeRead;
    beforeRead = () -> {};
    event.run();
    return store.readAt(places);
  }

  @Override
  public Map<MessagePosition, List<MemberReaction>> readReactions(
      Collection<MessagePosition> places) {
    return store.readReactions(places);
  }

  @Override
  public List<ChangeEntry> readChanges(RoomId room, long afterRev, long toRev) {
    changeQueries++;
    return store.readChanges(room, afterRev, toRev);
  }

  @Override
  public List<Message> find(Collection<MessageKey> keys, Map<RoomId, Long> ends) {
    return store.find(keys, ends);
  }

  @Override
  public void erase(long number, Collection<MessagePosition> places) {
    if (delaysErasure) {
      delaysErasure = false;
      delayedWrite = () -> store.erase(number, places);
      throw new StoreUnavailableException("no answer", new IllegalStateException());
    }
    store.erase(number, places);
  }

  @Override
  public void deleteRoom(long number, RoomId room, RoomHead end) {
    store.deleteRoom(number, room, end);
  }

  @Override
  public void close() {
    store.close();
  }
}
