package io.kodama.core.gateway.rooms;

import io.kodama.core.gateway.ports.GatewayPorts;
import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.MessagePageLimit;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.store.ChangePage;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessagePage;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.Viewer;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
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
public final class HistoryReader {

  /** The result of a sync request. */
  sealed interface Result {

    /**
     * @param frame the {@code sync} frame
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Page(byte[] frame) implements Result {}

    /** The client's revision is beyond the room's latest change. */
    record UnknownRev() implements Result {}

    /** The user is not a member according to the store, regardless of this gateway's state. */
    record NotMember() implements Result {}

    /** The store is unavailable. */
    record Unavailable() implements Result {}
  }

  private static final Logger LOG = LoggerFactory.getLogger(HistoryReader.class);
  private static final int MAX_CONCURRENT_READS = 16;

  /**
   * A page is truncated to this size so that it fits into any write queue. The response then
   * indicates that there is more.
   */
  private static final int MAX_PAGE_BYTES = 128 * 1024;

  private final MessageStore messages;
  private final MessageChangeStore changeStore;
  private final RoomStore rooms;
  private final RoomChangeApplier changes;
  private final Executor virtualThreads;
  private final Semaphore permits = new Semaphore(MAX_CONCURRENT_READS, true);

  public HistoryReader(GatewayPorts ports, RoomChangeApplier changes, Executor virtualThreads) {
    this.messages = ports.messages();
    this.changeStore = ports.changes();
    this.rooms = ports.rooms();
    this.changes = changes;
    this.virtualThreads = virtualThreads;
  }

  /**
   * Reads a page on a virtual thread.
   *
   * @param known the latest position that the client may have seen
   * @param callback always called
   */
  void read(
      RoomId room,
      Viewer reader,
      ClientFrame.Question request,
      RoomHead known,
      Consumer<Result> callback) {
    virtualThreads.execute(() -> callback.accept(readBlocking(room, reader, request, known)));
  }

  private Result readBlocking(
      RoomId room, Viewer reader, ClientFrame.Question request, RoomHead known) {
    try {
      permits.acquire();
      try {
        Result result =
            switch (request) {
              case ClientFrame.Sync sync -> readMessages(room, reader, sync, known);
              case ClientFrame.SyncChanges sync -> readChanges(room, reader, sync);
            };
        // Checked after reading the page, so that a removal that completed before the request is
        // seen.
        if (rooms.filterMembers(room, List.of(reader.userId())).isEmpty()) {
          changes.removed(room, List.of(reader.userId()));
          return new Result.NotMember();
        }
        return result;
      } finally {
        permits.release();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Result.Unavailable();
    } catch (RuntimeException e) {
      LOG.atWarn()
          .addKeyValue("roomId", room)
          .setCause(e)
          .log("Failed to read a page of message history");
      return new Result.Unavailable();
    }
  }

  private Result readMessages(RoomId room, Viewer reader, ClientFrame.Sync sync, RoomHead known) {
    MessagePage page =
        messages.readPage(room, new PageRange.After(sync.afterSeq()), sync.limit(), known);
    List<Message> fitting = MessagePageLimit.first(page.messages(), MAX_PAGE_BYTES);
    boolean hasMore = page.hasMore() || fitting.size() < page.messages().size();
    return new Result.Page(
        ServerFrames.sync(
            room, changeStore.withOwnReactions(reader, fitting), hasMore, page.rev()));
  }

  private Result readChanges(RoomId room, Viewer reader, ClientFrame.SyncChanges sync) {
    ChangePage page =
        changeStore.listChangesAfter(room, sync.afterRev(), sync.minSeq(), sync.limit());
    if (sync.afterRev() > page.lastRev()) {
      return new Result.UnknownRev();
    }
    List<Message> fitting = MessagePageLimit.first(page.messages(), MAX_PAGE_BYTES);
    boolean isTruncated = fitting.size() < page.messages().size();
    return new Result.Page(
        ServerFrames.changes(
            room,
            sync.afterRev(),
            isTruncated ? fitting.getLast().revision().rev() : page.rev(),
            changeStore.withOwnReactions(reader, fitting),
            isTruncated || page.hasMore()));
  }
}
