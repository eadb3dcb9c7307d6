package io.kodama.feature.importexport.exports;

import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePage;
import io.kodama.core.store.MessageSelection;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.ThreadSummary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Consecutive messages of a room, with access to their threads. Immutable. */
final class ExportPage {

  private static final int SIZE = 1_000;

  private final MessageStore store;
  private final List<Message> messages;
  private final Map<Long, List<Message>> repliesByRoot = new HashMap<>();

  private ExportPage(MessageStore store, List<Message> messages) {
    this.store = store;
    this.messages = messages;
    for (Message message : messages) {
      Long root = message.placement().threadSeq();
      if (root != null && !message.isDeleted()) {
        repliesByRoot.computeIfAbsent(root, _ -> new ArrayList<>()).add(message);
      }
    }
  }

  /** Returns a room's pages in order. The next page is read while the caller writes one. */
  static Iterable<ExportPage> ofRoom(MessageStore store, RoomId room) {
    return () ->
        new Iterator<>() {
          private @Nullable CompletableFuture<MessagePage> upcoming = prefetch(0);

          private CompletableFuture<MessagePage> prefetch(long after) {
            return CompletableFuture.supplyAsync(
                () -> read(store, room, null, after), Thread::startVirtualThread);
          }

          @Override
          public boolean hasNext() {
            return upcoming != null;
          }

          @Override
          public ExportPage next() {
            if (upcoming == null) {
              throw new NoSuchElementException();
            }
            try {
              MessagePage page = upcoming.join();
              upcoming = continues(page) ? prefetch(page.messages().getLast().seq()) : null;
              return new ExportPage(store, page.messages());
            } catch (CompletionException e) {
              throw e.getCause() instanceof RuntimeException cause ? cause : e;
            }
          }
        };
  }

  List<Message> messages() {
    return messages;
  }

  /**
   * Returns the replies to a message of this page in order, except deleted ones. Only a thread that
   * continues after the page is read from the store, one page at a time.
   */
  Iterable<Message> repliesTo(Message root) {
    ThreadSummary summary = root.revision().replies();
    List<Message> here = repliesByRoot.getOrDefault(root.seq(), List.of());
    if (summary == null || summary.count() == here.size()) {
      return here;
    }
    return () -> new ThreadIterator(root);
  }

  private static MessagePage read(
      MessageStore store, RoomId room, @Nullable MessageSelection selection, long after) {
    return store.readPage(
        room, selection, new PageRange.After(after), SIZE, RoomHead.START, MessageFields.ALL);
  }

  private static boolean continues(MessagePage page) {
    return page.hasMore() && !page.messages().isEmpty();
  }

  private final class ThreadIterator implements Iterator<Message> {

    private final Message root;
    private Iterator<Message> replies = List.<Message>of().iterator();
    private long after;
    private boolean hasMore = true;

    ThreadIterator(Message root) {
      this.root = root;
      this.after = root.seq();
    }

    @Override
    public boolean hasNext() {
      while (!replies.hasNext() && hasMore) {
        MessagePage page =
            read(store, root.roomId(), new MessageSelection.InThread(root.seq()), after);
        replies = page.messages().stream().filter(reply -> !reply.isDeleted()).iterator();
        hasMore = continues(page);
        after = hasMore ? page.messages().getLast().seq() : after;
      }
      return replies.hasNext();
    }

    @Override
    public Message next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      return replies.next();
    }
  }
}
