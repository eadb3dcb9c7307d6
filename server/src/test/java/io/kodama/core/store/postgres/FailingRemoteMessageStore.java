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

/** An external message store whose writes can be made to fail or to arrive late. */
final class FailingRemoteMessageStore implements RemoteMessageStore {

  private enum Next {
    WORKS,
    FAILS_AFTERWARDS,
    HANGS,
    IS_HELD
  }

  private final RemoteMessageStore store;
  private Next next = Next.WORKS;
  private Runnable held = () -> {};
  private Runnable beforeRead = () -> {};
  private boolean holdsErasure;
  private int changesAsked;
  private int most = Integer.MAX_VALUE;

  FailingRemoteMessageStore(RemoteMessageStore store) {
    this.store = store;
  }

  /** Makes the next write succeed but report a failure. */
  void failAfterPut() {
    next = Next.FAILS_AFTERWARDS;
  }

  /** Makes the next write succeed but never return. */
  void hangAfterPut() {
    next = Next.HANGS;
  }

  /** Makes the next write report a failure, and delays it until {@link #letArrive}. */
  void holdPut() {
    next = Next.IS_HELD;
  }

  /** Does the same for the next erasure. */
  void holdErasure() {
    holdsErasure = true;
  }

  /** Runs the action once, before the next read by position. */
  void beforeRead(Runnable event) {
    beforeRead = event;
  }

  int changesAsked() {
    return changesAsked;
  }

  void letArrive() {
    held.run();
  }

  /** Makes writes of more than this many messages fail. */
  void takeAtMost(int messages) {
    most = messages;
  }

  @Override
  public void put(
      long number, List<Message> messages, Map<MessagePlace, List<GivenReaction>> reactions) {
    if (messages.size() > most) {
      throw new StoreUnavailableException("too much at once", new IllegalStateException());
    }
    Next now = next;
    next = Next.WORKS;
    if (now == Next.IS_HELD) {
      held = () -> store.put(number, messages, reactions);
    } else {
      store.put(number, messages, reactions);
    }
    if (now == Next.HANGS) {
      hang();
    }
    if (now != Next.WORKS) {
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
  public List<Message> run(RoomId room, long fromSeq, long toSeq) {
    return store.run(room, fromSeq, toSeq);
  }

  @Override
  public List<Message> at(Collection<MessagePlace> places) {
    Runnable event = beforeRead;
    beforeRead = () -> {};
    event.run();
    return store.at(places);
  }

  @Override
  public Map<MessagePlace, List<GivenReaction>> reactions(Collection<MessagePlace> places) {
    return store.reactions(places);
  }

  @Override
  public List<Changed> changes(RoomId room, long afterRev, long toRev) {
    changesAsked++;
    return store.changes(room, afterRev, toRev);
  }

  @Override
  public List<Message> find(Collection<MessageKey> keys, Map<RoomId, Long> ends) {
    return store.find(keys, ends);
  }

  @Override
  public void erase(long number, Collection<MessagePlace> places) {
    if (holdsErasure) {
      holdsErasure = false;
      held = () -> store.erase(number, places);
      throw new StoreUnavailableException("no answer", new IllegalStateException());
    }
    store.erase(number, places);
  }

  @Override
  public void forget(long number, RoomId room, RoomHead end) {
    store.forget(number, room, end);
  }

  @Override
  public void close() {
    store.close();
  }
}
