package io.kodama.core.gateway;

import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.PageSize;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.store.ChangePage;
import io.kodama.core.store.ChangeStore;
import io.kodama.core.store.MessagePage;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads pages of history for the whole gateway, with limited concurrency. Membership is also
 * checked in the store, so that a gateway that missed a removal stops serving the room and learns
 * of the removal here.
 */
final class History {

  /** The result of a sync request. */
  sealed interface Answer {

    /**
     * @param frame the {@code sync} frame
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Page(byte[] frame) implements Answer {}

    /** The client's revision is beyond the room's latest change. */
    record UnknownRev() implements Answer {}

    /** The user is not a member according to the store, regardless of this gateway's state. */
    record NotMember() implements Answer {}

    /** The store is unavailable. */
    record Unreadable() implements Answer {}
  }

  private static final Logger LOG = LoggerFactory.getLogger(History.class);
  private static final int AT_ONCE = 16;

  /**
   * A page is truncated to this size so that it fits into any write queue. The response then
   * indicates that there is more.
   */
  private static final int MAX_BYTES = 128 * 1024;

  private final MessageStore messages;
  private final ChangeStore changed;
  private final RoomStore rooms;
  private final RoomChanges changes;
  private final Executor virtualThreads;
  private final Semaphore turns = new Semaphore(AT_ONCE, true);

  History(GatewayPorts ports, RoomChanges changes, Executor virtualThreads) {
    this.messages = ports.messages();
    this.changed = ports.changes();
    this.rooms = ports.rooms();
    this.changes = changes;
    this.virtualThreads = virtualThreads;
  }

  /**
   * Reads a page on a virtual thread.
   *
   * @param known the latest position that the client may have seen
   * @param then always called
   */
  void read(
      RoomId room,
      UserId reader,
      ClientFrame.Question question,
      RoomHead known,
      Consumer<Answer> then) {
    virtualThreads.execute(() -> then.accept(answer(room, reader, question, known)));
  }

  private Answer answer(RoomId room, UserId reader, ClientFrame.Question question, RoomHead known) {
    try {
      turns.acquire();
      try {
        Answer answer =
            switch (question) {
              case ClientFrame.Sync sync -> page(room, reader, sync, known);
              case ClientFrame.SyncChanges sync -> changes(room, reader, sync);
            };
        // Checked after reading the page, so that a removal that completed before the request is
        // seen.
        if (rooms.membersAmong(room, List.of(reader)).isEmpty()) {
          changes.removed(room, List.of(reader));
          return new Answer.NotMember();
        }
        return answer;
      } finally {
        turns.release();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Answer.Unreadable();
    } catch (RuntimeException e) {
      LOG.atWarn().addKeyValue("roomId", room).setCause(e).log("a page could not be read");
      return new Answer.Unreadable();
    }
  }

  private Answer page(RoomId room, UserId reader, ClientFrame.Sync sync, RoomHead known) {
    MessagePage page =
        messages.page(room, new PageRange.After(sync.afterSeq()), sync.limit(), known);
    List<Message> fitting = PageSize.first(page.messages(), MAX_BYTES);
    boolean hasMore = page.hasMore() || fitting.size() < page.messages().size();
    return new Answer.Page(
        ServerFrames.sync(room, changed.seenBy(reader, fitting), hasMore, page.rev()));
  }

  private Answer changes(RoomId room, UserId reader, ClientFrame.SyncChanges sync) {
    ChangePage page = changed.after(room, sync.afterRev(), sync.minSeq(), sync.limit());
    if (sync.afterRev() > page.lastRev()) {
      return new Answer.UnknownRev();
    }
    List<Message> fitting = PageSize.first(page.messages(), MAX_BYTES);
    boolean isCut = fitting.size() < page.messages().size();
    return new Answer.Page(
        ServerFrames.changes(
            room,
            sync.afterRev(),
            isCut ? fitting.getLast().revision().rev() : page.rev(),
            changed.seenBy(reader, fitting),
            isCut || page.hasMore()));
  }
}
